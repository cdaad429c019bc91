package cli

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"testing"

	"github.com/spf13/cobra"
)

func TestProgressGoesToAFileUnlessAProgramReadsThat(t *testing.T) {
	log, err := os.Create(filepath.Join(t.TempDir(), "log"))
	if err != nil {
		t.Fatal(err)
	}
	defer log.Close()

	for name, c := range map[string]struct {
		out, errOut io.Writer
		format      string
		want        bool
	}{
		"a brief and its errors in one file": {log, log, briefFormat, true},
		"JSON and its errors in one file":    {log, log, "json", false},
		"only the errors in a file":          {&bytes.Buffer{}, log, "json", true},
		"the errors in no file":              {log, &bytes.Buffer{}, briefFormat, false},
	} {
		cmd := &cobra.Command{}
		cmd.Flags().String("output", c.format, "")
		cmd.SetOut(c.out)
		cmd.SetErr(c.errOut)
		if got := logsToFile(cmd); got != c.want {
			t.Errorf("%s: logs = %t, want %t", name, got, c.want)
		}
	}
}
