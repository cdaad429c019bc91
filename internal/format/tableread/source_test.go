package tableread

import (
	"archive/zip"
	"bytes"
	"compress/gzip"
	"errors"
	"io"
	"strings"
	"testing"
	"testing/iotest"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/format/decode"
)

func readAll(t *testing.T, r io.Reader) (string, error) {
	t.Helper()
	src, err := Open(r, "t", limits.InputBytes)
	if err != nil {
		return "", err
	}
	b, err := io.ReadAll(src)
	return string(b), err
}

func TestSourceStripsGzipAndBOM(t *testing.T) {
	const text = "id,gpus\na,8\n"
	for name, in := range map[string]string{
		"plain": text, "byte order mark": "\ufeff" + text,
		"gzip": string(gzipped(t, text)), "gzip of a byte order mark": string(gzipped(t, "\ufeff"+text)),
		"two gzips in a row": string(gzipped(t, text[:5])) + string(gzipped(t, text[5:])),
	} {
		for chunks, r := range map[string]io.Reader{
			"whole": strings.NewReader(in), "bytes": iotest.OneByteReader(strings.NewReader(in)),
			"error with the data": iotest.DataErrReader(strings.NewReader(in)),
		} {
			if got, err := readAll(t, r); got != text || err != nil {
				t.Errorf("%s, read as %s: %q, %v", name, chunks, got, err)
			}
		}
	}
}

func TestOnlyTheFirstByteOrderMarkIsDropped(t *testing.T) {
	if got, _ := readAll(t, strings.NewReader("\ufeffa\ufeffb")); got != "a\ufeffb" {
		t.Errorf("got %q", got)
	}
}

func TestLineLimitCountsLines(t *testing.T) {
	short, full := strings.Repeat("s\n", 5), strings.Repeat("f", maxLine)
	for _, c := range []struct {
		text string
		line int // the overlong line, or 0
	}{
		{"", 0}, {full, 0}, {full + "\n" + full + "\n", 0}, {short + full, 0},
		{full + "f", 1}, {full + "f\n", 1}, {short + full + "ff\n" + short, 6}, {full + "\n" + full + "f", 2},
	} {
		_, err := io.ReadAll(&lineLimit{most: maxLine, r: iotest.HalfReader(strings.NewReader(c.text)), name: "t", line: 1})
		e, _ := errors.AsType[*decode.Error](err)
		switch {
		case c.line == 0 && err != nil:
			t.Errorf("%d bytes: error %v", len(c.text), err)
		case c.line > 0 && (e == nil || e.Line != c.line):
			t.Errorf("%d bytes: error %v, want one at line %d", len(c.text), err, c.line)
		}
	}
}

func TestStickyRepeatsTheFirstError(t *testing.T) {
	s := &sticky{r: iotest.TimeoutReader(strings.NewReader("abc"))}
	b := make([]byte, 1)
	if n, err := s.Read(b); n != 1 || err != nil {
		t.Fatalf("first read: %d, %v", n, err)
	}
	for range 3 {
		if n, err := s.Read(b); n != 0 || err != iotest.ErrTimeout {
			t.Errorf("read after the error: %d, %v", n, err)
		}
	}
}

func gzipped(t *testing.T, text string) []byte {
	var b bytes.Buffer
	z := gzip.NewWriter(&b)
	if _, err := io.WriteString(z, text); err != nil || z.Close() != nil {
		t.Fatal(err)
	}
	return b.Bytes()
}

func zipped(t *testing.T, text string, names ...string) io.Reader {
	t.Helper()
	var b bytes.Buffer
	archive := zip.NewWriter(&b)
	for _, name := range names {
		w, err := archive.Create(name)
		if err != nil {
			t.Fatal(err)
		}
		io.WriteString(w, text) // Close reports write errors
	}
	if err := archive.Close(); err != nil {
		t.Fatal(err)
	}
	return &b
}

func TestSourceReadsTheOnlyFileOfAZip(t *testing.T) {
	const text = "id,gpus\na,8\n"
	got, err := readAll(t, zipped(t, text, "jobs.csv", "__MACOSX/._jobs.csv", ".DS_Store"))
	if got != text || err != nil {
		t.Errorf("one file: %q, %v", got, err)
	}
	_, err = readAll(t, zipped(t, text, "a.csv", "b.csv"))
	if err == nil || !strings.Contains(err.Error(), "a.csv, b.csv") {
		t.Errorf("two files: %v, want an error that names them", err)
	}
}
