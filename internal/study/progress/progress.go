package progress

import (
	"fmt"
	"io"
	"os"
	"strings"
	"sync"
	"time"
)

// Bar is a progress line that redraws in place. A nil Bar shows nothing.
type Bar struct {
	mu     sync.Mutex
	out    io.Writer
	unit   string
	start  time.Time
	shown  time.Time
	width  int // of the current line
	reused int
	now    func() time.Time
}

// New returns a bar that counts a unit such as "runs", or nil unless out is a terminal.
func New(out io.Writer, unit string) *Bar {
	if !IsTerminal(out) {
		return nil
	}
	return newBar(out, unit, time.Now)
}

// IsTerminal reports whether out is a device, and no pipe or file.
func IsTerminal(out io.Writer) bool {
	f, ok := out.(*os.File)
	if !ok {
		return false
	}
	info, err := f.Stat()
	return err == nil && info.Mode()&os.ModeCharDevice != 0
}

func newBar(out io.Writer, unit string, now func() time.Time) *Bar {
	return &Bar{out: out, unit: unit, start: now(), now: now}
}

const redrawInterval = 100 * time.Millisecond

// Set updates the counts. Reused items are part of done but not of the time estimate.
func (b *Bar) Set(done, all, reused int) {
	if b == nil {
		return
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	t := b.now()
	if done < all && t.Sub(b.shown) < redrawInterval {
		return
	}
	b.shown, b.reused = t, reused
	b.show(b.line(done, all, t.Sub(b.start)))
}

const barWidth = 24

// blocks draws the bar with some of its cells filled.
func blocks(full int) string {
	return strings.Repeat("█", full) + strings.Repeat("░", barWidth-full)
}

func (b *Bar) line(done, all int, spent time.Duration) string {
	full := barWidth
	if all > 0 {
		full = barWidth * done / all
	}
	line := fmt.Sprintf("%s %d of %d %s", blocks(full), done, all, b.unit)
	if b.reused > 0 {
		line += fmt.Sprintf(", %d reused", b.reused)
	}
	if made := done - b.reused; made > 0 && done < all {
		left := time.Duration(float64(spent) / float64(made) * float64(all-done))
		line += ", " + short(left) + " left"
	}
	return line
}

// short rounds a duration for display.
func short(d time.Duration) string {
	switch {
	case d < time.Minute:
		return fmt.Sprintf("%ds", (d+time.Second-1)/time.Second)
	case d < time.Hour:
		return d.Round(time.Second).String()
	}
	return strings.TrimSuffix(d.Round(time.Minute).String(), "0s")
}

// show overwrites the current line.
func (b *Bar) show(line string) {
	width := len([]rune(line))
	fmt.Fprintf(b.out, "\r%s%s", line, strings.Repeat(" ", max(0, b.width-width)))
	b.width = width
}

// Clear erases the line, so that results can follow.
func (b *Bar) Clear() {
	if b == nil {
		return
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	fmt.Fprintf(b.out, "\r%s\r", strings.Repeat(" ", b.width))
	b.width = 0
}
