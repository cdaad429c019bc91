package verify

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/base/text"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// timelineVerbs maps recorded actions to scenario events. The recorder simulates a dead kubelet by
// setting the node's condition to Unknown, and set_active writes a Workload's spec.active.
var timelineVerbs = map[string]string{
	"add_node": "add", "delete_node": "delete", "node_down": "unreachable", "node_up": "up",
	"node_unknown": "unreachable", "node_unreachable": "unreachable", "node_ready": "up",
	"cordon": "cordon", "uncordon": "uncordon",
	"delete_pod": "deletePod", "fail_pod": "failPod",
	"delete_job": "deleteJob", "deactivate": "deactivate",
	"set_active": "activate", "activate": "activate", "reactivate": "activate",
}

// timelineObjects are optional suffixes of a verb, as in cordon_node.
var timelineObjects = []string{"", "_node", "_job", "_workload"}

// opposite gives the event for an action whose value is false.
var opposite = map[string]string{"cordon": "uncordon", "activate": "deactivate", "unreachable": "up", "deactivate": "activate"}

func (s *timelineScenario) convertActions(f *file.File) error {
	for i := range s.Actions {
		a := &s.Actions[i]
		e, err := a.convert()
		if err != nil {
			return err
		}
		f.Events = append(f.Events, e)
	}
	return nil
}

// verb returns the action's scenario event.
func (a *timelineAction) verb() (string, error) {
	word := strings.TrimSuffix(strings.TrimSuffix(a.Do, "_of"), "_on")
	for _, object := range timelineObjects {
		do, ok := timelineVerbs[strings.TrimSuffix(word, object)]
		if !ok {
			continue
		}
		if a.Value != nil && !*a.Value {
			if do, ok = opposite[do]; !ok {
				return "", cannot("the action %q with value false", a.Do)
			}
		}
		return do, nil
	}
	known := slices.Sorted(maps.Keys(timelineVerbs))
	return "", cannot("the action %q%s", a.Do, text.Hint(word, known))
}

func (a *timelineAction) convert() (file.Event, error) {
	do, err := a.verb()
	if err != nil {
		return file.Event{}, err
	}
	e := file.Event{At: file.Moment(seconds(a.At)), Do: do, Node: cmp.Or(a.Node, a.Name), Job: a.Job, Pod: a.Index}
	if a.Spec != nil {
		e.Node = a.Spec.Name
	}
	return e, nil
}
