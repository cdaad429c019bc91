package verify

import (
	"errors"
	"fmt"
	"math"
	"slices"
	"strings"
	"sync"

	"github.com/gangplan/gangplan/testdata"
	"github.com/gangplan/gangplan/topology/fabric"
)

var nccl = Suite{
	Name: "nccl",
	Doc:  "published all-reduce measurements against the shipped profiles: 5 % where a constant was fitted, else 15 %, from 16 MiB",
	Run:  recordedSuite(testdata.NCCL, (*compared).check),
}

// The model's tolerances, and the smallest message size to which they apply.
const (
	fittedTolerance      = 0.05
	independentTolerance = 0.15
	smallestJudged       = 16 << 20
)

// measurement is one line: a sweep over sizes, or one point as a bus bandwidth or a time.
type measurement struct {
	Name   string `json:"name"`
	Ranks  int64  `json:"n"`
	Nodes  int    `json:"nodes"`
	M      int    `json:"m"`
	Points []struct {
		Bytes  int64   `json:"size_bytes"`
		Micros float64 `json:"time_us"`
	} `json:"points"`
	BusBW   float64 `json:"busbw_GBps"`
	Seconds float64 `json:"time_s"`
	Bytes   float64 `json:"size"`
	Source  string  `json:"source"`
	Src     string  `json:"src"`
	Fitted  bool    `json:"fitted"` // a constant of the profile was fitted on it
	// OnlyRule says that it chose a rule of the model and no constant, so its error was not minimised.
	OnlyRule bool `json:"only_rule"`
}

// compared is a measurement with the model's times for sizes of at least smallestJudged.
type compared struct {
	measurement
	profile string
	points  []comparedPoint
}

type comparedPoint struct {
	bytes              int64
	measured, modelled float64 // ns
	level              string
}

func (c *compared) check() (Outcome, error) {
	fitted, err := calibration()
	if err != nil {
		return Outcome{}, err
	}
	c.Fitted = c.Fitted || slices.ContainsFunc(fitted, c.sameValues)
	c.Nodes = max(c.Nodes, c.M)
	if c.Name == "" || c.Nodes < 1 || c.Ranks < int64(c.Nodes) || c.Ranks%int64(c.Nodes) != 0 {
		return Outcome{}, errors.New("expected a name, nodes, and ranks that divide among them")
	}

	p, err := c.platform()
	if err == nil {
		err = c.compareOn(p)
	}
	if err != nil {
		return Outcome{ID: c.Name, Basis: basisOf(c.Fitted)}.unanswered(err), nil
	}
	return c.outcome(), nil
}

// compareOn computes the model's time for every point.
func (c *compared) compareOn(p fabric.Profile) error {
	c.profile, c.points = p.Name, nil
	nodes := c.Nodes
	if gpus := int(c.Ranks) / nodes; gpus == p.DomainGPUs { // nodes counts NVLink domains
		nodes *= max(1, p.DomainHosts)
	}
	f, pods, err := fabric.Alone(p, nodes, int(c.Ranks)/nodes)
	if err != nil {
		return cannot("%v", err)
	}
	for _, point := range c.measured() {
		if point.bytes < smallestJudged {
			continue
		}
		cost := idleCost(f, pods, fabric.Traffic{Bytes: point.bytes})
		point.modelled, point.level = float64(cost.Nanos), f.LevelName(cost.Level)
		c.points = append(c.points, point)
	}
	if len(c.points) == 0 {
		return cannot("smaller than 16 MiB: below the model's validated range")
	}
	return nil
}

// measured lists the points of a row in ns.
func (c *compared) measured() []comparedPoint {
	if len(c.Points) == 0 {
		t := c.Seconds * 1e9
		if c.BusBW > 0 {
			t = c.Bytes * fabric.BusFactor(fabric.AllReduce, c.Ranks) / c.BusBW
		}
		return []comparedPoint{{bytes: int64(c.Bytes), measured: t}}
	}
	var points []comparedPoint
	for _, p := range c.Points {
		points = append(points, comparedPoint{bytes: p.Bytes, measured: p.Micros * 1000})
	}
	return points
}

// platforms maps words in a measurement's name to a profile. The first full match wins.
var platforms = []struct {
	words   []string
	profile string
}{
	{[]string{"a3-mega"}, "a3-mega"}, {[]string{"a3mega"}, "a3-mega"},
	{[]string{"nvl72"}, "gb200-nvl72"}, {[]string{"gb200"}, "gb200-nvl72"},
	{[]string{"b300"}, "b300-800g"}, {[]string{"b200"}, "b200-400g"},
	{[]string{"h100", "efa"}, "h100-efa"}, {[]string{"h200", "efa"}, "h100-efa"},
	{[]string{"h100"}, "h100-ndr"}, {[]string{"h200"}, "h100-ndr"},
	{[]string{"p4d"}, "aws-p4d"}, {[]string{"a100", "efa"}, "aws-p4d"}, {[]string{"a100"}, "a100-hdr"},
}

// platform returns a measurement's shipped profile, whose GPUs per host must match.
func (c *compared) platform() (fabric.Profile, error) {
	name := strings.ToLower(c.Name)
	isAbsent := func(word string) bool { return !strings.Contains(name, word) }
	for _, candidate := range platforms {
		if slices.ContainsFunc(candidate.words, isAbsent) {
			continue
		}
		p, _ := fabric.Lookup(candidate.profile)
		if strings.Contains(name, "nvls disabled") {
			p = p.WithoutNVLS()
		}
		gpus := int(c.Ranks) / c.Nodes
		if gpus != p.DomainGPUs && gpus != p.HostGPUs() {
			return p, cannot("hosts of %d GPUs: no shipped profile for this platform", gpus)
		}
		return p, nil
	}
	return fabric.Profile{}, cannot("no shipped profile for this platform")
}

// calibration returns the shipped measurements that constants of the profiles were fitted on.
var calibration = sync.OnceValues(func() (fitted []measurement, err error) {
	err = eachLine("", testdata.NCCL, decoding(func(m *measurement) error {
		if m.Fitted {
			fitted = append(fitted, *m)
		}
		return nil
	}))
	return fitted, err
})

// sameValues recognises a measurement under any name.
func (m *measurement) sameValues(other measurement) bool {
	return m.Ranks == other.Ranks && m.Bytes == other.Bytes && m.BusBW == other.BusBW &&
		m.Seconds == other.Seconds && slices.Equal(m.Points, other.Points)
}

// err is the relative error of the bus bandwidth of a point.
func (p *comparedPoint) err() float64 { return p.measured/p.modelled - 1 }

// judged returns the error to which the tolerance applies. For a sweep it is the geometric mean of
// the deviation factors, minus 1. For one point it is the bus bandwidth's relative error.
func (c *compared) judged() float64 {
	if len(c.Points) == 0 {
		return c.points[0].err()
	}
	sum := 0.0
	for i := range c.points {
		sum += math.Abs(math.Log(c.points[i].modelled / c.points[i].measured))
	}
	return math.Exp(sum/float64(len(c.points))) - 1
}

func (c *compared) outcome() Outcome {
	o := Outcome{ID: c.Name, Verdict: Within, Basis: basisOf(c.Fitted)}
	o.Error = c.judged()
	o.Reason = fmt.Sprintf("%s, %+.1f %%", c.profile, 100*o.Error)
	tolerance := independentTolerance
	if c.Fitted && !c.OnlyRule {
		tolerance = fittedTolerance
	}
	if !(math.Abs(o.Error) <= tolerance) {
		o.Verdict = Outside
		o.Want, o.Got = c.points[0].measured/1e9, c.points[0].modelled/1e9
	}
	return o
}
