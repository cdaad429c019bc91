package file

import (
	"cmp"
	"errors"
	"fmt"
	"regexp"
	"strconv"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/base/lists"
	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
)

// An Outage is the parsed form of the field outage.
type Outage struct {
	Domain string // or a hostlist; "" if Nodes counts them
	Nodes  int
	At     Moment
	For    Duration
}

var outageForm = regexp.MustCompile(`^([^@]+)@([^@]+)\+([^@+]+)$`)

// ParseOutage reads a text such as rack-0@10d+3d, gpu[01-04]@10d+3d or 4@10d+3d. The error says which part is wrong.
func ParseOutage(given string) (o Outage, err error) {
	parts := outageForm.FindStringSubmatch(given)
	if parts == nil {
		return o, errors.New("expected DOMAIN@START+LENGTH or NODES@START+LENGTH, as in rack-0@10d+3d, gpu[01-04]@10d+3d or 4@10d+3d")
	}
	target, start, length := parts[1], parts[2], parts[3]

	nodes, notNumber := strconv.Atoi(target)
	switch {
	case notNumber != nil:
		o.Domain = target
	case nodes < 1:
		return o, errors.New("expected at least 1 node, or none for no outage")
	default:
		o.Nodes = nodes
	}

	if err := o.At.FromText(start); err != nil {
		return o, fmt.Errorf("its start: %w", err)
	}
	if err := o.For.FromText(length); err != nil {
		return o, fmt.Errorf("its length: %w", err)
	}
	if o.For == 0 {
		return o, errors.New("expected a length above 0, such as 3d")
	}
	return o, nil
}

// words serves a sentence, as "rack-0 down for 3d from 10d". nodes says what they are, as "4 nodes of h100", and may be "".
func (o Outage) words(nodes string) string {
	subject := o.Domain
	switch {
	case o.Domain == "":
		subject = cmp.Or(nodes, text.Count(o.Nodes, "node"))
	case nodes != "":
		subject += " (" + nodes + ")"
	}
	return fmt.Sprintf("%s down for %s from %s", subject, o.For, o.At)
}

// outOfService has the state in which each action of an outage leaves its nodes.
var outOfService = map[string]string{
	"down": "down", "delete": "deleted", "unreachable": "unreachable", "cordon": "cordoned", "retire": "retired", "maintenance": "in maintenance",
}

// IsOutage reports whether an event takes nodes out of service.
func (e *Event) IsOutage() bool { return outOfService[e.Do] != "" }

// OutagesInWords writes the YAML of a list of events for a sentence, as "rack-0 retired from 7d". It returns "" unless all
// of them are outages or reservations of named nodes.
func OutagesInWords(events string) string {
	list, invalid := ParseValue("", events)
	if invalid != nil || list.Node.Kind != yaml.SequenceNode || len(list.Node.Content) == 0 {
		return ""
	}

	type outage struct{ nodes, state string }
	var outages []outage
	for _, event := range list.Node.Content {
		field := func(name string) string { return childText(event, name) }
		o := outage{nodes: cmp.Or(field("node"), field("nodes"), field("domain")), state: outOfService[field("do")]}
		if owner := cmp.Or(field("tenant"), field("queue")); field("do") == "reserve" && owner != "" {
			o.state = "reserved for " + owner
		}
		if o.nodes == "" || o.state == "" || decode.Child(event, "selector") != nil {
			return ""
		}
		for _, option := range []string{"for", "every"} {
			if field(option) != "" {
				o.state += " " + option + " " + field(option)
			}
		}
		o.state += " from " + field("at")
		outages = append(outages, o)
	}

	const mostNamed = 3
	alike := lists.GroupBy(outages, func(o outage) string { return o.state })
	phrases := lists.Map(alike, func(same []outage) string {
		return text.Few(lists.Map(same, func(o outage) string { return o.nodes }), mostNamed) + " " + same[0].state
	})
	return text.OneLine(text.Few(phrases, mostNamed))
}
