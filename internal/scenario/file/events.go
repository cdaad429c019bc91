package file

import (
	"slices"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/format/decode"
)

// NamesQueueInEvent reports whether an override gives some event a queue other than that of a scenario without queues.
func (o Override) NamesQueueInEvent() bool {
	namesQueue := func(event *yaml.Node) bool {
		queue := decode.Child(event, "queue")
		return queue != nil && queue.Value != DefaultQueue
	}
	return o.Field() == "events" && (namesQueue(o.Value.Node) || slices.ContainsFunc(o.Value.Node.Content, namesQueue))
}
