package progress

import (
	"io"
	"sync"
	"time"
)

// Meter is a Bar that redraws itself with the time spent, for work whose steps are too uneven to
// predict the time left. Work that ends within a second shows nothing. A nil Meter shows nothing.
type Meter struct {
	bar     *Bar
	text    string // guarded by bar.mu
	stop    func()
	drawing sync.WaitGroup
}

// Start returns a meter that shows a text until Set is called, or nil unless out is a terminal.
func Start(out io.Writer, text string) *Meter { return start(New(out, ""), text) }

func start(bar *Bar, text string) *Meter {
	if bar == nil {
		return nil
	}
	stopped := make(chan struct{})
	m := &Meter{bar: bar, text: text, stop: sync.OnceFunc(func() { close(stopped) })}
	m.drawing.Go(func() {
		for pause := time.Second; ; pause = 2 * redrawInterval {
			select {
			case <-time.After(pause):
				bar.mu.Lock()
				bar.show(m.text + ", " + time.Since(bar.start).Truncate(time.Second).String())
				bar.mu.Unlock()
			case <-stopped:
				if bar.width > 0 {
					bar.Clear()
				}
				return
			}
		}
	})
	return m
}

// Set shows a share of the work, from 0 to 1, and a text beside it.
func (m *Meter) Set(share float64, text string) {
	if m == nil {
		return
	}
	m.bar.mu.Lock()
	defer m.bar.mu.Unlock()
	m.text = blocks(int(barWidth*min(share, 1))) + " " + text
}

// Stop removes the line, so that results can follow. It may be called again.
func (m *Meter) Stop() {
	if m != nil {
		m.stop()
		m.drawing.Wait()
	}
}
