package cli

import (
	"github.com/spf13/cobra"

	"github.com/gangplan/gangplan/internal/study/progress"
)

// showProgress gives a command a status line on a terminal, until progress.End or the call of end.
func showProgress(cmd *cobra.Command, firstStage string) (end func()) {
	ctx := progress.Show(cmd.Context(), cmd.ErrOrStderr(), firstStage)
	cmd.SetContext(ctx)
	return func() { progress.End(ctx) }
}
