package cli

import (
	"context"
	"fmt"
	"os"
	"os/signal"
	"syscall"
	"time"

	"github.com/gangplan/gangplan/internal/format/staging"
)

// interruptGrace is the time a command has to stop and report its progress.
const interruptGrace = time.Second

// interruptible returns a context that SIGINT and SIGTERM cancel. Parsers and blocked reads ignore
// contexts, so after the grace period the process exits as soon as it is not writing files.
func interruptible() (context.Context, context.CancelFunc) {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	disarm := context.AfterFunc(ctx, func() {
		for range time.Tick(interruptGrace) {
			staging.IfIdle(func() {
				fmt.Fprintln(os.Stderr, "\ngangplan: interrupted")
				os.Exit(exitInterrupted)
			})
		}
	})
	return ctx, func() {
		disarm() // stop cancels ctx too, which must not end a process that outlives the command
		stop()
	}
}
