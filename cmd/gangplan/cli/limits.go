package cli

import (
	"context"
	"errors"
	"fmt"
	"math"
	"os"
	"strconv"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/memory"
	"github.com/gangplan/gangplan/internal/format/staging"
	"github.com/spf13/pflag"
)

// addLimits resets every limit to its default and adds its flag.
func addLimits(flags *pflag.FlagSet) {
	for _, l := range limits.All() {
		l.Set(l.Default)
		flags.Var(limitFlag{l}, l.Flag, "limit on "+l.Unit+" "+l.Scope)
	}
}

// liftLimits gives every limit the state that it has in a program which only uses the library.
func liftLimits() {
	for _, l := range limits.All() {
		l.Set(0)
	}
}

// watchMemory ends the process with a plain error before the system would kill it. A run cannot be
// stopped in the middle of an allocation, nor can a parser, so the error does not pass through them.
func watchMemory(ctx context.Context) {
	memory.Watch(ctx, func(err error) {
		staging.IfIdle(func() { os.Exit(exitCode(err, nil, os.Stderr)) })
	})
}

type limitFlag struct{ limit *limits.Limit }

func (f limitFlag) isSize() bool { return f.limit.Unit == "bytes" }

// String returns the limit as Set reads it.
func (f limitFlag) String() string {
	n := f.limit.Max()
	if n == limits.Off {
		return ""
	}
	if f.isSize() && n%(1<<20) == 0 {
		return fmt.Sprintf("%dMiB", n>>20)
	}
	return strconv.FormatInt(n, 10)
}

// Set changes the limit.
func (f limitFlag) Set(text string) error {
	n, err := strconv.ParseInt(text, 10, 32)
	if f.isSize() {
		if n, err = parseSize(text); err != nil {
			return errors.New("expected a number of bytes, such as 4096 or 2GiB")
		}
	}
	if err != nil || n < 1 {
		return fmt.Errorf("expected a whole number from 1 to %d", math.MaxInt32)
	}
	f.limit.Set(n)
	return nil
}

// Type implements pflag.Value.
func (f limitFlag) Type() string {
	if f.isSize() {
		return "size"
	}
	return "int"
}
