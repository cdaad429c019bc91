package traces

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// An affinity term is LEVEL or LEVEL:WEIGHT, and a spread constraint is LEVEL:SKEW with options.
// Both apply to the job's own pods unless @SELECTOR follows. A selector uses the node affinity
// syntax, optionally prefixed by NAMESPACE;NAMESPACE# or by *# for all namespaces. @- selects no
// pod.

// labelsField is a field that holds labels with | between them.
func labelsField[T any](name string, at func(*T) *map[string]string) field[T] {
	set := func(c *context, v *T, s string) error {
		*at(v) = map[string]string{}
		for item := range strings.SplitSeq(s, "|") {
			key, value, err := c.label(item, "app=web")
			if err != nil {
				return err
			}
			(*at(v))[key] = value
		}
		return nil
	}
	return field[T]{name, list, set, func(v *T) string { return text.Pairs(*at(v), "|") }}
}

// label reads KEY=VALUE. The example is for its error.
func (c *context) label(item, example string) (key, value string, err error) {
	key, value, ok := strings.Cut(item, "=")
	if !ok || key == "" {
		return "", "", fmt.Errorf("%s is not a label: expected KEY=VALUE such as %s", decode.Quote(item), example)
	}
	key, err = c.intern(key)
	if err == nil {
		value, err = c.intern(value)
	}
	return key, value, err
}

// The preemption policies of Kubernetes.
const (
	preempts = "PreemptLowerPriority"
	never    = "Never"
)

func setPreemption(_ *context, j *job, s string) error {
	if s != preempts && s != never {
		return fmt.Errorf("%s is not a preemption policy: expected %s or %s", decode.Quote(s), preempts, never)
	}
	j.NoPreempt = s == never
	return nil
}

func getPreemption(j *job) string {
	if j.NoPreempt {
		return never
	}
	return ""
}

func podTermText(t workloads.PodTerm) string {
	item := t.Level
	if t.Weight > 0 {
		item += ":" + strconv.Itoa(int(t.Weight))
	}
	return item + selectorText(t.Of)
}

func podTerm(c *context, item string) (t workloads.PodTerm, err error) {
	text, of, selects := strings.Cut(item, "@")
	level, weight, weighted := strings.Cut(text, ":")
	n, ok := within(weight, 100)
	if level == "" || weighted && !ok {
		return t, fmt.Errorf("%s is not a term of pod affinity: expected LEVEL, or LEVEL:WEIGHT with a weight from 1 to 100", decode.Quote(item))
	}
	t.Weight = n
	if t.Level, err = c.intern(level); err == nil && selects {
		t.Of, err = podSelector(c, of)
	}
	return t, err
}

func podSelector(c *context, s string) (*workloads.PodSelector, error) {
	out := &workloads.PodSelector{}
	namespaces, conditions, named := strings.Cut(s, "#")
	if !named {
		namespaces, conditions = "", s
	}
	for n := range strings.SplitSeq(namespaces, ";") {
		n, err := c.intern(n)
		if err != nil {
			return nil, err
		}
		if named {
			out.Namespaces = append(out.Namespaces, n)
		}
	}
	if out.None = conditions == "-"; conditions == "" || out.None {
		return out, nil
	}
	term, err := nodeTerm(c, conditions)
	out.Match = term
	return out, err
}

func selectorText(s *workloads.PodSelector) string {
	if s == nil {
		return ""
	}
	text := "@"
	if len(s.Namespaces) > 0 {
		text += strings.Join(s.Namespaces, ";") + "#"
	}
	if s.None {
		return text + "-"
	}
	return text + nodeTermText(topology.Term(s.Match))
}

// within reads a whole number from 1 to a limit.
func within(s string, most int32) (int32, bool) {
	n, err := strconv.ParseInt(s, 10, 32)
	return int32(n), err == nil && n >= 1 && int32(n) <= most
}

func spreadConstraint(c *context, item string) (out workloads.SpreadConstraint, err error) {
	text, of, selects := strings.Cut(item, "@")
	parts := strings.Split(text, ":")
	ok := len(parts) > 1 && parts[0] != ""
	if ok {
		out.MaxSkew, ok = within(parts[1], workloads.MaxPods)
	}
	for _, option := range parts[min(2, len(parts)):] {
		ok = ok && spreadOption(&out, option)
	}
	if !ok {
		return out, fmt.Errorf("%s is not a topology spread constraint: expected LEVEL:SKEW, with :soft, :min=DOMAINS, :taints or :all-nodes after it", decode.Quote(item))
	}
	if out.Level, err = c.intern(parts[0]); err == nil && selects {
		out.Of, err = podSelector(c, of)
	}
	return out, err
}

func spreadOption(s *workloads.SpreadConstraint, option string) (ok bool) {
	min, isMin := strings.CutPrefix(option, "min=")
	switch {
	case isMin:
		s.MinDomains, ok = within(min, workloads.MaxPods)
		return ok
	case option == "soft":
		s.Soft = true
	case option == "taints":
		s.Taints = true
	case option == "all-nodes":
		s.AllNodes = true
	case option == "default":
		s.Default = true
	default:
		return false
	}
	return true
}

func spreadText(s workloads.SpreadConstraint) string {
	item := s.Level + ":" + strconv.Itoa(int(s.MaxSkew))
	for _, option := range []struct {
		set  bool
		text string
	}{{s.Soft, ":soft"}, {s.MinDomains > 0, ":min=" + strconv.Itoa(int(s.MinDomains))}, {s.Taints, ":taints"}, {s.AllNodes, ":all-nodes"}, {s.Default, ":default"}} {
		if option.set {
			item += option.text
		}
	}
	return item + selectorText(s.Of)
}
