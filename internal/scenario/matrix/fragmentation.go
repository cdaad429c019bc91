package matrix

import (
	"fmt"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// FragmentationKind is the kind of a file with a fragmentation study.
const FragmentationKind = "FragmentationStudy"

// Fragmentation is a fragmentation study, which runs every combination of workload, scorer and
// seed. See docs/concepts/kube-scheduler.md.
type Fragmentation struct {
	APIVersion string   `yaml:"apiVersion,required"`
	Kind       string   `yaml:"kind,required"`
	Name       string   `yaml:"name"`
	Workloads  []string `yaml:"workloads,required"` // files are openb_pod_list_NAME.csv
	Scorers    []string `yaml:"scorers,required"`
	Seeds      Seeds    `yaml:"seeds,required"`
	Load       float64  `yaml:"load"` // requested GPUs / cluster GPUs; 0 keeps the file's load
}

// Seeds is a range of consecutive seeds.
type Seeds struct {
	First int64 `yaml:"first"`
	Count int   `yaml:"count,required,positive"`
}

// maxLoad bounds the load of a study, so that a typo does not run for a week.
const maxLoad = 10

// LoadFragmentation reads a study file; scorers are the names it may use.
func LoadFragmentation(name string, scorers []string) (*Fragmentation, error) {
	f := &Fragmentation{}
	d, err := file.LoadDocument(name, FragmentationKind, expectedFragmentation, f)
	return f.checked(d, err, scorers)
}

// ParseFragmentation decodes a study. name appears in errors. The error is a decode.Errors.
func ParseFragmentation(name string, data []byte, scorers []string) (*Fragmentation, error) {
	f := &Fragmentation{}
	d, err := file.ParseDocument(name, data, FragmentationKind, expectedFragmentation, f)
	return f.checked(d, err, scorers)
}

const expectedFragmentation = "a fragmentation study with apiVersion, kind, workloads and scorers"

func (f *Fragmentation) checked(d *file.Document, err error, scorers []string) (*Fragmentation, error) {
	if err == nil {
		f.check(d, scorers)
		err = d.Err()
	}
	if err != nil {
		return nil, err
	}
	return f, nil
}

func (f *Fragmentation) check(d *file.Document, scorers []string) {
	requireDistinct(d, "workloads", f.Workloads)
	requireDistinct(d, "scorers", f.Scorers)
	for i, w := range f.Workloads {
		if w == "" || strings.ContainsAny(w, `/\`) {
			d.Fail(decode.At("workloads", i), "%s: expected the NAME of a file openb_pod_list_NAME.csv", decode.Quote(w))
		}
	}
	for i, s := range f.Scorers {
		if !slices.Contains(scorers, s) {
			d.Fail(decode.At("scorers", i), "unknown scorer %s: expected one of %s", decode.Quote(s), text.ListAndHint(s, scorers))
		}
	}
	if err := limits.Values.Check(int64(f.Seeds.Count)); err != nil {
		d.Fail(decode.At("seeds", "count"), "%v", err)
	}
	if f.Load > maxLoad {
		d.Fail(decode.At("load"), "%v: expected at most %d", f.Load, maxLoad)
	}
}

// requireDistinct requires a non-empty list without duplicates.
func requireDistinct(d *file.Document, field string, list []string) {
	if len(list) == 0 {
		d.Fail(decode.At(field), "the list is empty: expected at least one")
	}
	for i := range list {
		if slices.Contains(list[:i], list[i]) {
			d.Fail(decode.At(field, i), "%s is listed twice", decode.Quote(list[i]))
		}
	}
}

// Title names the study in results.
func (f *Fragmentation) Title() string {
	seeds := fmt.Sprintf("seeds %d to %d", f.Seeds.First, f.Seeds.First+int64(f.Seeds.Count)-1)
	if f.Seeds.Count == 1 {
		seeds = fmt.Sprintf("seed %d", f.Seeds.First)
	}
	return strings.TrimPrefix(f.Name+" · "+seeds, " · ")
}
