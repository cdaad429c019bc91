package stage

import (
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"regexp"
	"strings"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// Opener opens a file that a scenario names and returns its path for messages.
type Opener func(name string) (string, io.ReadCloser, error)

// Files reads the files that a scenario names, and keeps their checksums.
type Files struct {
	Open     Opener
	Encoding string       // of the tables among them
	Inputs   []file.Input // in the order of reading
}

// Read passes a file to read, verifies its optional checksum and adds it to Inputs.
func (files *Files) Read(p decode.Path, name, checksum string, read func(shown string, in io.Reader), r *Report) {
	files.ReadAt(p.To("file"), p.To("sha256"), name, checksum, read, r)
}

// ReadAt is input, given the fields of the name and of the checksum.
func (files *Files) ReadAt(nameAt, checksumAt decode.Path, name, checksum string, read func(shown string, in io.Reader), r *Report) {
	shown, f, err := files.Open(name)
	if err != nil {
		r.Fail(nameAt, "%s cannot be read: %s", decode.Quote(name), file.Cause(err))
		return
	}
	defer f.Close()
	in, finish := withChecksum(f)
	before := r.Errors.Len()
	if read(shown, in); r.Errors.Len() > before && checksum == "" {
		return
	}
	got, err := finish()
	if err != nil {
		r.Fail(nameAt, "%s cannot be read: %s", decode.Quote(name), file.Cause(err))
		return
	}
	if problem := compareChecksums(name, checksum, got); problem != "" {
		r.Errors.Truncate(before) // errors in the wrong file would mislead
		r.Fail(checksumAt, "%s", problem)
		return
	}
	files.Inputs = append(files.Inputs, file.Input{Name: name, SHA256: got})
}

// withChecksum returns what to read in the place of a file, and a function that then gives its checksum. A log may be a folder.
func withChecksum(f io.Reader) (in io.Reader, finish func() (string, error)) {
	if dir, isFolder := staging.OpenFolder(f); isFolder {
		return f, func() (string, error) { return staging.FolderChecksum(dir) }
	}
	sum := sha256.New()
	in = io.TeeReader(f, sum)
	return in, func() (string, error) {
		_, err := io.Copy(io.Discard, in)
		return hex.EncodeToString(sum.Sum(nil)), err
	}
}

var hexSHA256 = regexp.MustCompile("^(sha256:)?[0-9a-f]{64}$")

// compareChecksums returns an error message, or "" if want is empty or matches.
func compareChecksums(name, want, got string) string {
	switch {
	case want == "" || strings.TrimPrefix(want, "sha256:") == got:
		return ""
	case !hexSHA256.MatchString(want):
		return decode.Quote(want) + ": expected the 64 hexadecimal digits that sha256sum prints"
	}
	return fmt.Sprintf("%s has the checksum %s: the file is different or truncated", decode.Quote(name), got)
}
