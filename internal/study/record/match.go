package record

// Slack is added to every wait before a ratio is taken, so that 2 s against 20 s is no error of ten.
const Slack = 600 // seconds

// Match is the verdict on how well a simulation reproduces the recorded waits.
type Match string

// The verdicts.
const (
	Good Match = "good"
	Fair Match = "fair"
	Poor Match = "poor"
)

// The largest errors of a good and of a fair match. They are a choice, and not fitted.
const goodError, fairError = 1.25, 1.6

// MatchOf returns the verdict on an Error.
func MatchOf(err float64) Match {
	switch {
	case err <= goodError:
		return Good
	case err <= fairError:
		return Fair
	}
	return Poor
}

// A Pair is one figure in seconds, as recorded and as predicted.
type Pair struct{ Recorded, Predicted float64 }

// TooShort reports whether the prediction is shorter by more than a good match allows.
func (p Pair) TooShort() bool { return p.Recorded+Slack > goodError*(p.Predicted+Slack) }

// TooLong reports whether the prediction is longer by more than a good match allows.
func (p Pair) TooLong() bool { return Pair{p.Predicted, p.Recorded}.TooShort() }

// Error returns the geometric mean of the factors by which some predictions miss. 1 is perfect.
func Error(pairs []Pair) float64 {
	product := 1.0
	for _, p := range pairs {
		a, b := p.Predicted+Slack, p.Recorded+Slack
		product *= max(a, b) / min(a, b)
	}
	return root(product, len(pairs))
}

// root returns the n-th root of x >= 1. It bisects, because math.Pow differs between processors.
func root(x float64, n int) float64 {
	low, high := 1.0, x
	for middle := (low + high) / 2; low < middle && middle < high; middle = (low + high) / 2 {
		power := 1.0
		for range n {
			power *= middle
		}
		if power > x {
			high = middle
		} else {
			low = middle
		}
	}
	return low
}
