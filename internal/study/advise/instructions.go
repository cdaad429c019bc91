package advise

import (
	"fmt"
	"strings"

	"github.com/gangplan/gangplan/internal/study/launch"
)

// instructions writes one direction of an edit, the change or its undo, into the file of Volcano, YuniKorn
// or Slurm. User text is formatted with %q, so that it stays within its line.
type instructions struct {
	write func(file, format string, args ...any)
	file  string
	// seen says that an import has seen the site's settings. Without one, no line is ready for use.
	seen bool
}

func (e *edit) instructions(file string, seen bool) (do, undo instructions) {
	return instructions{e.write, file, seen}, instructions{e.writeUndo, file, seen}
}

// say writes words.
func (in instructions) say(format string, args ...any) { in.writeWith("# ", format, args...) }

// configure writes lines of the scheduler's configuration.
func (in instructions) configure(format string, args ...any) {
	if in.seen {
		in.writeWith("", format, args...)
	} else {
		in.writeWith("#   ", format, args...)
	}
}

// run writes a shell command, which may name only what an import has seen.
func (in instructions) run(words ...string) { in.writeWith("", "%s", launch.ShellLine(words)) }

func (in instructions) writeWith(prefix, format string, args ...any) {
	for line := range strings.SplitSeq(fmt.Sprintf(format, args...), "\n") {
		in.write(in.file, "%s", prefix+line)
	}
}
