package main

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"time"
)

type options struct {
	base, plot string
	only       *regexp.Regexp
	count      int
	timeout    time.Duration
}

func main() {
	o := options{only: new(regexp.Regexp)}
	flag.StringVar(&o.base, "base", "", "commit to compare with")
	flag.StringVar(&o.plot, "plot", "", "SVG file for the scaling plots")
	flag.TextVar(o.only, "works", regexp.MustCompile("^[^/]*$"), "works to run; those with a slash are slow")
	flag.IntVar(&o.count, "count", 3, "runs of each work, of which the median is shown")
	flag.DurationVar(&o.timeout, "timeout", 15*time.Minute, "limit of one run")
	flag.Parse()
	if err := o.run(); err != nil {
		fmt.Fprintln(os.Stderr, "bench:", err)
		os.Exit(1)
	}
}

func (o *options) run() error {
	dir, err := os.MkdirTemp("", "gangplan-bench")
	if err != nil {
		return err
	}
	defer os.RemoveAll(dir)
	binaries, err := o.build(dir)
	if err != nil {
		return err
	}
	shared := os.Getenv("GANGPLAN_SHARED")
	if shared == "" {
		fmt.Fprintln(os.Stderr, "GANGPLAN_SHARED is not set: the works on public traces are left out")
	} else if shared, err = filepath.Abs(shared); err != nil {
		return err
	}
	fmt.Print("| Work | CPU s | Peak MiB | Base CPU s | Base MiB | Faster | Digests and ledgers |\n|---|--:|--:|--:|--:|--:|---|\n")
	var rows []row
	for _, w := range works(shared) {
		if !o.only.MatchString(w.name) {
			continue
		}
		r, err := o.measure(w, dir, binaries)
		if err != nil {
			return fmt.Errorf("%s: %w", w.name, err)
		}
		fmt.Println(r)
		rows = append(rows, r)
	}
	if o.plot == "" {
		return nil
	}
	return plot(o.plot, rows)
}

// build returns the binary of the working tree, and that of the base if there is one.
func (o *options) build(dir string) (binaries []string, err error) {
	trees := []string{"."}
	if o.base != "" {
		const extract = `mkdir "$2" && git archive -o "$2.tar" "$1" && tar -xf "$2.tar" -C "$2"`
		trees = append(trees, filepath.Join(dir, "base"))
		if _, err := output("", "sh", "-c", extract, "sh", o.base, trees[1]); err != nil {
			return nil, err
		}
	}
	for i, tree := range trees {
		linked := filepath.Join(dir, fmt.Sprint("linked", i))
		if _, err := output(tree, "go", "build", "-o", linked, "./cmd/gangplan"); err != nil {
			return nil, err
		}
		// The peak counts the mapped pages of the program. Linux can map many more of a file that the linker
		// has just written than of one from the build cache, so each side runs from a copy.
		binaries = append(binaries, filepath.Join(dir, fmt.Sprint("gangplan", i)))
		if _, err := output("", "cp", linked, binaries[i]); err != nil {
			return nil, err
		}
	}
	return binaries, nil
}

func output(dir, name string, args ...string) (string, error) {
	cmd := exec.Command(name, args...)
	cmd.Dir, cmd.Stderr = dir, os.Stderr
	out, err := cmd.Output()
	return string(out), err
}
