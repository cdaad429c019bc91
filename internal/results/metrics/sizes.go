package metrics

import (
	"fmt"
	"slices"
)

// NumSizes is the number of classes into which jobs are grouped by requested GPUs.

const NumSizes = 6 // len(sizeClasses) + 1

// SizeName returns a size class as it appears in metric names.
func SizeName(class int) string {
	switch {
	case class == 0:
		return "gpus_1"
	case class == len(sizeClasses):
		return fmt.Sprintf("gpus_%d", sizeClasses[class-1]+1)
	}
	return fmt.Sprintf("gpus_%d_%d", sizeClasses[class-1]+1, sizeClasses[class])
}

// SizeLabel returns a size class with its unit, for tables.
func SizeLabel(class int) string {
	if class == 0 {
		return "up to 1 GPU"
	}
	return SizeRange(class) + " GPUs"
}

func sizeMetrics() []Metric {
	var ms []Metric
	for k := range NumSizes {
		ms = append(ms, count("jobs."+SizeName(k), "jobs", Neutral, "submitted jobs that request "+SizeLabel(k),
			func(f *aggregates) int { return f.waitOfSize[k].Len() }))
	}
	for k := range NumSizes {
		for _, q := range quantiles {
			if q.percent >= 95 && q.percent != 99 {
				ms = append(ms, Metric{"wait." + SizeName(k) + "." + q.name + "_seconds", "s", Lower, false,
					"wait of jobs that request " + SizeLabel(k) + "; " + q.name + ", null if it falls on an unstarted job or the class is empty",
					func(f *aggregates) (float64, bool) { return inSeconds(f.waitOfSize[k].Quantile(q.percent)) }})
			}
		}
	}
	return ms
}

// sizeClasses are the inclusive upper bounds in GPUs. The last class is unbounded.
var sizeClasses = []int64{1, 8, 32, 128, 512}

// SizeClass returns the size class of a request in milli-GPU.
func SizeClass(milli int64) int {
	gpus := (milli + 999) / 1000
	i, _ := slices.BinarySearch(sizeClasses, gpus)
	return i
}

// SizeRange returns the GPU range of a size class, such as "2 to 8".
func SizeRange(i int) string {
	switch {
	case i == 0:
		return "1 GPU"
	case i == len(sizeClasses):
		return fmt.Sprintf("more than %d", sizeClasses[i-1])
	}
	return fmt.Sprintf("%d to %d", sizeClasses[i-1]+1, sizeClasses[i])
}

// SizeLabelOf returns the SizeLabel of the class with a SizeName. Any other name, such as all, is its own label.
func SizeLabelOf(name string) string {
	for class := range NumSizes {
		if SizeName(class) == name {
			return SizeLabel(class)
		}
	}
	return spaced(name)
}
