package plots

import (
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/results/metrics"
	"github.com/gangplan/gangplan/internal/results/ranking"
	"github.com/gangplan/gangplan/internal/review/figure"
	"github.com/gangplan/gangplan/sim/ledger"
)

// amounts are GPU-hours, or other amounts, by account.
type amounts [ledger.Slots]float64

func (a *amounts) sum() float64 { return lists.Sum(a[:]) }

// band is one or more accounts that are drawn as one.
type band struct {
	name     string
	color    figure.Color
	accounts []ledger.Account
}

func (b *band) of(a *amounts) (s float64) {
	for _, account := range b.accounts {
		s += a[account]
	}
	return s
}

var (
	blue   = figure.Color{R: 0, G: 114, B: 178}
	sky    = figure.Color{R: 86, G: 180, B: 233}
	green  = figure.Color{R: 0, G: 158, B: 115}
	brown  = figure.Color{R: 110, G: 60, B: 20}
	orange = figure.Color{R: 230, G: 159, B: 0}
	purple = figure.Color{R: 190, G: 100, B: 150}
	olive  = figure.Color{R: 140, G: 130, B: 50}
	light  = figure.Color{R: 224, G: 224, B: 224}
	// DarkGrey is for the bars and bands that need no colour of their own.
	DarkGrey = figure.Color{R: 95, G: 95, B: 95}

	// The timeline of a page gives these states the same colours.
	heldColor        = figure.Color{R: 0xc8, G: 0x33, B: 0x1b}
	startingColor    = figure.Color{R: 0xf0, G: 0xb8, B: 0x40}
	terminatingColor = figure.Color{R: 0xb0, G: 0x78, B: 0x00}
)

// bandsOf returns the non-empty bands, bottom first: running, allocated idle, blocked, free, down.
func bandsOf(all []amounts) []band {
	stalls := figure.Shades(sky, 2)
	withheld := figure.Shades(olive, 3)
	bands := []band{
		{"useful", blue, []ledger.Account{ledger.Useful}},
		{"stall, locality", stalls[0], []ledger.Account{ledger.StallLocality}},
		{"stall, contention", stalls[1], []ledger.Account{ledger.StallContention}},
		{"checkpoints", green, []ledger.Account{ledger.Checkpoint}},
		{"lost work", brown, []ledger.Account{ledger.Lost}},
		{"held, gang incomplete", heldColor, []ledger.Account{ledger.Held}},
		{"starting", startingColor, []ledger.Account{ledger.Starting}},
		{"terminating", terminatingColor, []ledger.Account{ledger.Terminating}},
	}
	bands = append(bands, blockedBands(all)...)
	bands = append(bands, band{"free, no demand", light, []ledger.Account{ledger.NoDemand}},
		band{"reserved, unused", withheld[0], []ledger.Account{ledger.Reserved}},
		band{"cordoned, unused", withheld[1], []ledger.Account{ledger.Cordoned}},
		band{"spare", withheld[2], []ledger.Account{ledger.Spare}},
		band{"down", DarkGrey, []ledger.Account{ledger.Down}})
	return slices.DeleteFunc(bands, func(b band) bool {
		return !slices.ContainsFunc(all, func(a amounts) bool { return b.of(&a) > 0 })
	})
}

// blockedBands returns the four largest blocking reasons and one band for the rest.
func blockedBands(all []amounts) []band {
	const most, least = 4, 0.005
	var large []band
	rest := band{name: "free, other reasons"}
	for _, a := range metrics.BlockedAccounts {
		b := band{name: "free, " + strings.TrimPrefix(a.String(), "blocked_"), accounts: []ledger.Account{a}}
		if slices.ContainsFunc(all, func(x amounts) bool { return x[a] > least*x.sum() }) {
			large = append(large, b)
		} else {
			rest.accounts = append(rest.accounts, a)
		}
	}
	total := func(b band) (s float64) {
		for i := range all {
			s += b.of(&all[i])
		}
		return s
	}
	for len(large) > most {
		smallest := slices.IndexFunc(large, func(b band) bool {
			return !slices.ContainsFunc(large, func(other band) bool { return total(other) < total(b) })
		})
		rest.accounts = append(rest.accounts, large[smallest].accounts...)
		large = slices.Delete(large, smallest, smallest+1)
	}
	large = append(large, rest)
	for i := range large {
		large[i].color = blockedColors[i]
	}
	return large
}

// blockedColors differ in hue, and neighbours also in lightness. They are for the four largest reasons and the rest.
var blockedColors = []figure.Color{{R: 84, G: 39, B: 143}, {R: 240, G: 150, B: 200}, {R: 150, G: 30, B: 90}, {R: 175, G: 170, B: 235}, {R: 20, G: 85, B: 90}}

// windowHours returns the GPU-hours of a run's measurement window by account.
func windowHours(r *Run) (hours amounts) {
	metrics := r.Summary.WindowMetrics()
	for _, a := range ledger.Accounts() {
		hours[a], _ = metrics.Get("window.gpu_hours." + a.String())
	}
	return hours
}

// windowCaption names the measurement window, of each run if they differ.
func windowCaption(runs []Run) string {
	var periods, labelled []string
	for _, r := range runs {
		period := metrics.Period(r.Summary.WindowMetrics())
		periods, labelled = append(periods, period), append(labelled, period+" under "+r.Label)
	}
	if len(slices.Compact(periods)) == 1 {
		labelled = periods[:1]
	}
	return "Measurement window: " + strings.Join(labelled, ", ") + "."
}

// accountNamed is the inverse of Account.String. It returns -1 for an unknown name.
func accountNamed(name string) int {
	for _, a := range ledger.Accounts() {
		if a.String() == name {
			return int(a)
		}
	}
	return -1
}

// allocatedIdle has the GPUs that are allocated to jobs that do not run.
var allocatedIdle = band{"allocated, not running", orange, metrics.AllocatedAccounts}

// ledgerBars draws one bar per run.
func ledgerBars(in *runSet, _ *Options) (*Chart, error) {
	all := make([]amounts, len(in.Runs))
	bars := &figure.Bars{}
	for i := range in.Runs {
		all[i] = windowHours(&in.Runs[i])
		bars.Categories = append(bars.Categories, in.Runs[i].titleLabel())
	}
	losses := &figure.Bars{Categories: bars.Categories}
	for _, b := range bandsOf(all) {
		layer := figure.Layer{Name: b.name, Color: b.color}
		for i := range all {
			layer.Values = append(layer.Values, b.of(&all[i]))
			layer.Texts = append(layer.Texts, FormatPercent(b.of(&all[i])/max(all[i].sum(), 1e-300)))
		}
		bars.Layers = append(bars.Layers, layer)
		if metrics.IsBadput(b.accounts[0]) {
			layer.Texts = lists.Map(layer.Values, FormatNumber)
			losses.Layers = append(losses.Layers, layer)
		}
	}

	c := in.chartOfTables("Where the GPU-hours of the window went", windowCaption(in.Runs))
	c.Panels = []figure.Panel{{X: figure.Axis{Label: "GPU-hours"}, Bars: bars}}
	if losses.Layers != nil { // beside the useful hours they are too narrow for a label
		c.Panels = append(c.Panels, figure.Panel{Title: "the losses alone", X: figure.Axis{Label: "GPU-hours"}, Bars: losses})
	}
	in.compare(c, idleHours)
	c.explain(ranking.IdleLegend)
	return labelBelow(c), nil
}
