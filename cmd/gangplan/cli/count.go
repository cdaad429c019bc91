package cli

import (
	"fmt"
	"strconv"

	"github.com/spf13/pflag"
)

// count is an integer flag with a minimum.
type count struct {
	to      *int
	minimum int
}

func countVar(flags *pflag.FlagSet, to *int, name string, value, minimum int, usage string) {
	*to = value
	flags.Var(&count{to, minimum}, name, usage)
}

// String implements pflag.Value.
func (c *count) String() string {
	if c.to == nil { // pflag calls String on a zero value
		return "0"
	}
	return strconv.Itoa(*c.to)
}

// Set implements pflag.Value.
func (c *count) Set(text string) error {
	n, err := strconv.Atoi(text)
	if err != nil || n < c.minimum {
		return fmt.Errorf("expected a whole number, %d or more", c.minimum)
	}
	*c.to = n
	return nil
}

// Type implements pflag.Value.
func (c *count) Type() string { return "int" }
