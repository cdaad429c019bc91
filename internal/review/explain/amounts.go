package explain

import (
	"time"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/tableprint"
)

// mostOf is the share of a stretch from which an amount counts as lasting throughout.
const mostOf = 0.9

func gpuHourText(hours float64) string {
	if hours < 0.05 {
		return "under 0.1 GPU-hours"
	}
	decimals := 1
	if hours >= 10 {
		decimals = 0
	}
	number := text.Trimmed(hours, decimals)
	if number == "1" {
		return "1 GPU-hour"
	}
	return number + " GPU-hours"
}

// qualify adds to the text of a peak how long it lasted, unless that was throughout the stretch.
func (s *Stretch) qualify(peakText string, peak float64, lasted int64, gpuHours float64) string {
	switch {
	case gpuHours < mostOf*peak*time.Duration(lasted).Hours():
		return "up to " + peakText + " for " + span(lasted) + " (" + gpuHourText(gpuHours) + ")"
	case s.outlasts(lasted):
		return peakText + " for " + span(lasted)
	}
	return peakText
}

func (s *Stretch) outlasts(ns int64) bool { return float64(ns) < mostOf*float64(s.Duration) }

func (s *Stretch) holderText(h *Holder) string {
	amount := tableprint.GPUs(h.GPUs)
	if s.outlasts(h.Duration) {
		amount += " for " + span(h.Duration)
	}
	switch {
	case h.Unplaced > 0 && h.Unplaced >= h.GPUs:
		amount += ", booked for pods that fit on no node"
	case h.Unplaced > 0:
		amount += ", " + tableprint.GPUs(h.Unplaced) + " of them booked for pods that fit on no node"
	case h.Idle:
		amount += ", idle"
	}
	return name(h.ID) + " (" + amount + ")"
}

// stallText is "" unless a running stretch stalls for a second or more.
func (s *Stretch) stallText() string {
	var parts []string
	add := func(stall *Stall, cause string) {
		if stall != nil && stall.Duration >= int64(time.Second) {
			parts = append(parts, span(stall.Duration)+" ("+gpuHourText(stall.GPUHours)+") by "+cause)
		}
	}
	add(s.PlacementStall, "its placement")
	add(s.ContentionStall, "contention with other jobs")
	if parts == nil {
		return ""
	}
	return "; stalled " + text.List(parts)
}
