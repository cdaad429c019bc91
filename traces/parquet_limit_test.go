//go:build !386 && !arm && !mips && !mipsle

package traces

import (
	"bytes"
	"os"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/format/upgrade"
)

// Parquet stores a repeated value once, so a small file can hold more text than memory does.
func TestParquetCellsCountAsInputBytes(t *testing.T) {
	row := "0,60,1," + strings.Repeat("x", 1000) + "\n"
	table := "submit_seconds,duration_seconds,gpus,tenant\n" + strings.Repeat(row, 200)
	trace, err := Read(strings.NewReader(table), "t", "csv", Options{})
	if err != nil {
		t.Fatal(err)
	}
	var file bytes.Buffer
	if err := asParquet(&file, trace.Jobs); err != nil {
		t.Fatal(err)
	}
	const limit = 100_000
	if file.Len() >= limit {
		t.Fatalf("the file has %d bytes, and would be refused for its size alone", file.Len())
	}

	defer limits.InputBytes.Set(limits.InputBytes.Max())
	limits.InputBytes.Set(limit)
	_, err = Read(&file, "t", "", Options{})
	if err == nil || !strings.Contains(err.Error(), "--max-input-bytes") {
		t.Errorf("got %v, want an error that names the limit", err)
	}
}

func TestAnOldScenarioReadsParquetCellsAsWindows1252(t *testing.T) {
	file, err := os.ReadFile("testdata/pandas.parquet")
	if err != nil {
		t.Fatal(err)
	}
	western := bytes.ReplaceAll(file, []byte("Zoë"), []byte("Zo\xeb!")) // of the same length

	_, err = Read(bytes.NewReader(western), "t", "", Options{})
	if err == nil || !strings.Contains(err.Error(), "UTF-8") {
		t.Errorf("error = %v without an encoding, want one on UTF-8", err)
	}
	old, err := Read(bytes.NewReader(western), "t", "", Options{Encoding: upgrade.GuessedEncoding})
	if err != nil || old.Jobs[0].Tenant != "Zoë!" {
		t.Errorf("log = %+v and error = %v, want the tenant Zoë!", old, err)
	}
}
