package main

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"reflect"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/stats"
)

// sample is one run of a binary.
type sample struct {
	seconds, mebibytes float64
	timedOut           bool
	err                error
	Runs               []struct {
		Digest  string
		Metrics map[string]*float64
	}
}

// row holds the median runs of a work. base is nil without a base that can run it.
type row struct {
	work
	now, base *sample
	faster    float64 // the median over the rounds of the base's time by today's
}

// arguments writes the scenario of a work into a folder, and returns the command that runs it.
func (w work) arguments(dir string) ([]string, error) {
	if w.log != nil {
		path, err := w.log(dir)
		args := append(slices.Clone(w.command), path)
		if !slices.Contains(args, "-o") {
			args = append(args, "-o", "json")
		}
		return args, err
	}
	file := filepath.Join(dir, "scenario.yaml")
	text, err := w.scenario(dir)
	if err != nil {
		return nil, err
	}
	args := []string{"run", "-f", file, "-o", "json"}
	if w.policy != "" {
		args = append(args, "--policy", w.policy)
	}
	return args, os.WriteFile(file, []byte(text), 0o666)
}

func (o *options) measure(w work, dir string, binaries []string) (row, error) {
	args, err := w.arguments(dir)
	if err != nil {
		return row{}, err
	}
	var samples [2][]*sample
	for round := range max(1, o.count) {
		for i, binary := range binaries {
			if round == 0 || !samples[i][0].timedOut && samples[i][0].err == nil {
				samples[i] = append(samples[i], o.once(binary, args, w.then, dir))
			}
		}
	}
	// The speed of a shared machine drifts, so each run is compared with the one next to it.
	var ratios []float64
	for round := range min(len(samples[0]), len(samples[1])) {
		ratios = append(ratios, samples[1][round].seconds/samples[0][round].seconds)
	}
	r := row{work: w, now: median(samples[0])}
	if len(binaries) > 1 && samples[1][0].err == nil {
		r.base, r.faster = median(samples[1]), stats.Median(ratios)
	}
	return r, r.now.err
}

func median(list []*sample) *sample {
	slices.SortFunc(list, func(a, b *sample) int { return cmp.Compare(a.seconds, b.seconds) })
	return list[len(list)/2]
}

// once runs a command in a new folder below dir, since a sweep would take the cells of an earlier one.
func (o *options) once(binary string, args, then []string, dir string) *sample {
	folder, err := os.MkdirTemp(dir, "run")
	if err != nil {
		return &sample{err: err}
	}
	defer os.RemoveAll(folder)
	if then != nil {
		if _, err := output(folder, binary, args...); err != nil {
			return &sample{err: err}
		}
		args = then
	}
	if err := resetOwnPeak(); err != nil {
		return &sample{err: err}
	}

	ctx, cancel := context.WithTimeout(context.Background(), o.timeout)
	defer cancel()
	cmd := exec.CommandContext(ctx, binary, args...)
	cmd.Dir = folder
	var stderr strings.Builder // a terminal would get a progress bar
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil && ctx.Err() == nil || cmd.ProcessState == nil {
		fmt.Fprint(os.Stderr, stderr.String())
		return &sample{err: err}
	}
	p := cmd.ProcessState
	s := &sample{seconds: (p.UserTime() + p.SystemTime()).Seconds(), mebibytes: peakMebibytes(p), timedOut: err != nil}
	printsRuns := args[0] == "run" && slices.Contains(args, "json")
	if !s.timedOut && printsRuns {
		s.err = json.Unmarshal(out, s)
	}
	return s
}

// agrees reports whether a run has the digests and accounts of the base, which may know fewer.
func (s *sample) agrees(base *sample) bool {
	for i, r := range base.Runs {
		for name, value := range r.Metrics {
			if strings.HasPrefix(name, "gpu_hours.") && !reflect.DeepEqual(value, s.Runs[i].Metrics[name]) {
				return false
			}
		}
		if r.Digest != s.Runs[i].Digest {
			return false
		}
	}
	return true
}

func (s *sample) String() string {
	if s.timedOut {
		return fmt.Sprintf("> %.0f | ", s.seconds)
	}
	return fmt.Sprintf("%.2f | %.0f", s.seconds, s.mebibytes)
}

func (r row) String() string {
	rest := "| | | |"
	if r.base != nil && !r.now.timedOut {
		switch {
		case r.base.timedOut:
			rest = fmt.Sprintf("%v | > %.1f× | |", r.base, r.faster)
		case r.now.Runs == nil: // a sweep or a plan
			rest = fmt.Sprintf("%v | %.2f× | |", r.base, r.faster)
		case r.now.agrees(r.base):
			rest = fmt.Sprintf("%v | %.2f× | equal |", r.base, r.faster)
		default:
			rest = fmt.Sprintf("%v | %.2f× | differ |", r.base, r.faster)
		}
	}
	return fmt.Sprintf("| %s | %v | %s", r.name, r.now, rest)
}
