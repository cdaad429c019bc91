package cli

import (
	"io"
	"os"
	"slices"

	"github.com/spf13/cobra"

	"github.com/gangplan/gangplan/internal/study/progress"
)

// showProgress gives a command a status line on a terminal or in a log file, until progress.End or the call of end.
func showProgress(cmd *cobra.Command, firstStage string) (end func()) {
	show := progress.Show
	if logsToFile(cmd) {
		show = progress.Log
	}
	ctx := show(cmd.Context(), cmd.ErrOrStderr(), firstStage)
	cmd.SetContext(ctx)
	return func() { progress.End(ctx) }
}

// logsToFile reports whether standard error goes to a file. It is false if that file also gets output which a program will read.
func logsToFile(cmd *cobra.Command) bool {
	log := regularFile(cmd.ErrOrStderr())
	if log == nil {
		return false
	}
	output, format := regularFile(cmd.OutOrStdout()), cmd.Flag("output")
	isForPeople := format != nil && slices.Contains([]string{briefFormat, "table", "wide"}, format.Value.String())
	return isForPeople || output == nil || !os.SameFile(log, output)
}

// regularFile returns nil for a terminal, a pipe or a buffer.
func regularFile(w io.Writer) os.FileInfo {
	f, isFile := w.(*os.File)
	if !isFile {
		return nil
	}
	info, err := f.Stat()
	if err != nil || !info.Mode().IsRegular() {
		return nil
	}
	return info
}
