package progress

import (
	"context"
	"fmt"
	"io"
	"strings"
	"sync"
	"time"

	"github.com/gangplan/gangplan/internal/format/tableprint"
)

const (
	firstDraw = time.Second // shorter work shows nothing
	nextDraw  = 200 * time.Millisecond
	nextLog   = 20 * time.Second

	barCells  = 16
	lineWidth = 79 // a line that wraps cannot be overwritten
)

// A line is the status of one command.
type line struct {
	began time.Time
	stop  func()

	mu    sync.Mutex
	stage stage
	share float64 // the highest so far
}

type lineKey struct{}

// Show returns a context whose work is shown on out until End, beginning with a stage. It returns ctx unless out is a terminal.
func Show(ctx context.Context, out io.Writer, firstStage string) context.Context {
	if !tableprint.IsTerminal(out) {
		return ctx
	}
	return show(ctx, out, firstStage)
}

// Log is Show for a file, which gets a whole line every 20 seconds.
func Log(ctx context.Context, out io.Writer, firstStage string) context.Context {
	return start(ctx, firstStage, func(l *line, stopped <-chan struct{}) { l.log(out, stopped) })
}

func show(ctx context.Context, out io.Writer, firstStage string) context.Context {
	return start(ctx, firstStage, func(l *line, stopped <-chan struct{}) { l.draw(out, stopped) })
}

func start(ctx context.Context, firstStage string, write func(l *line, stopped <-chan struct{})) context.Context {
	l := &line{began: time.Now(), stage: stage{name: firstStage, began: time.Now()}}
	stopped := make(chan struct{})
	var drawing sync.WaitGroup
	l.stop = sync.OnceFunc(func() {
		close(stopped)
		drawing.Wait()
	})

	drawing.Go(func() { write(l, stopped) })
	return context.WithValue(ctx, lineKey{}, l)
}

// End erases the line of a context, if it has one, so that results can follow. It may be called again.
func End(ctx context.Context) {
	if l, isShown := ctx.Value(lineKey{}).(*line); isShown {
		l.stop()
	}
}

func (l *line) draw(out io.Writer, stopped <-chan struct{}) {
	width := 0
	for pause := firstDraw; ; pause = nextDraw {
		select {
		case <-time.After(pause):
			text := l.text()
			fmt.Fprintf(out, "\r%-*s", width, string(text))
			width = len(text)
		case <-stopped:
			if width > 0 {
				fmt.Fprintf(out, "\r%*s\r", width, "")
			}
			return
		}
	}
}

func (l *line) log(out io.Writer, stopped <-chan struct{}) {
	for {
		select {
		case <-time.After(nextLog):
			l.mu.Lock()
			words := l.stage.words()
			l.mu.Unlock()
			fmt.Fprintf(out, "still working after %s: %s\n", time.Since(l.began).Truncate(time.Second), words)
		case <-stopped:
			return
		}
	}
}

func (l *line) text() []rune {
	l.mu.Lock()
	defer l.mu.Unlock()
	full := min(int(barCells*l.share), barCells-1)
	bar := strings.Repeat("█", full) + strings.Repeat("░", barCells-full)

	text := []rune(fmt.Sprintf("%s %s %s", bar, time.Since(l.began).Truncate(time.Second), l.stage.words()))
	return text[:min(len(text), lineWidth)]
}
