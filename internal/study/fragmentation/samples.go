package fragmentation

import (
	"math"

	"github.com/gangplan/gangplan/internal/base/lists"
)

// Samples holds one measurement per pod of a run.
type Samples struct {
	Dropped  int // pods that fit on no node
	rows     []sample
	capacity int64
}

// sample holds the requested, used and fragmented milli-GPU.
type sample struct {
	arrived, used int64
	fragments     float64
}

// Point is the mean of the samples at which Arrived percent of the GPUs had been requested.
type Point struct {
	Arrived        int
	Allocated      float64 // percent of all GPUs
	FragmentAmount float64 // percent of all GPUs
	FragmentRatio  float64 // percent of the free GPUs
}

// Arrived is the number of percentages of a published table, from 0.
const Arrived = 131

// Points returns the means from 0 to 130%. A percentage without samples uses its neighbours'.
func (s *Samples) Points() []Point {
	var at [Arrived + 1][]sample
	for _, r := range s.rows {
		if a := int(math.RoundToEven(s.percent(r.arrived))); a <= Arrived {
			at[a] = append(at[a], r)
		}
	}
	var out []Point
	for q := range Arrived {
		rows := at[q]
		if len(rows) == 0 {
			rows = append(rows, at[max(0, q-1)]...)
			rows = append(rows, at[q+1]...)
		}
		if len(rows) > 0 {
			out = append(out, s.mean(q, rows))
		}
	}
	return out
}

// percent divides twice to match the published digits.
func (s *Samples) percent(milli int64) float64 {
	return float64(milli) / (float64(s.capacity) / 1000) / 10
}

func (s *Samples) mean(q int, rows []sample) Point {
	used, amounts, ratios := make([]float64, len(rows)), make([]float64, len(rows)), make([]float64, len(rows))
	for i, r := range rows {
		used[i] = round2(s.percent(r.used))
		amounts[i] = round2(r.fragments)
		if free := s.capacity - r.used; free > 0 {
			ratios[i] = round2(100 * r.fragments / float64(free))
		}
	}
	amount := 100 * mean(amounts) / 1000 / (float64(s.capacity) / 1000)
	return Point{Arrived: q, Allocated: round2(mean(used)), FragmentAmount: round2(amount), FragmentRatio: mean(ratios)}
}

// round2 rounds to two decimals, halves of the binary value to even.
func round2(x float64) float64 { return math.RoundToEven(x*100) / 100 }

func mean(x []float64) float64 { return pairwise(x) / float64(len(x)) }

// pairwise sums as numpy does: up to 128 numbers in eight partial sums, more in halves
// whose first is a multiple of eight. The published means depend on it in the last digit.
func pairwise(x []float64) float64 {
	n := len(x)
	if n < 8 {
		return lists.Sum(x)
	}
	if n > 128 {
		half := n / 2
		half -= half % 8
		return pairwise(x[:half]) + pairwise(x[half:])
	}
	var r [8]float64
	copy(r[:], x)
	i := 8
	for ; i < n-n%8; i += 8 {
		for j := range r {
			r[j] += x[i+j]
		}
	}
	sum := ((r[0] + r[1]) + (r[2] + r[3])) + ((r[4] + r[5]) + (r[6] + r[7]))
	for ; i < n; i++ {
		sum += x[i]
	}
	return sum
}
