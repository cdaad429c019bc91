package manifests

import (
	"regexp"
	"slices"
	"strings"
)

var (
	// schedulerImage matches the schedulers, and the controllers and webhooks through which jobs reach them.
	schedulerImage = regexp.MustCompile(`(?:^|/)(kueue|kube-scheduler|vc-(?:scheduler|controller-manager|webhook-manager)|` +
		`yunikorn:(?:scheduler|admission))(?:$|[:@]|-\d|-latest)`)
	schedulingFlag = regexp.MustCompile(`^--?(feature-gates|config|schedule.*|default-queue|priority-class|node-selector|.*-nodes.*)$`)
)

// defaultFlags are the scheduling flags of Volcano that change nothing.
var defaultFlags = []string{"--schedule-period=1s", "--scheduler-name=volcano", "--default-queue=default", "--priority-class=true"}

func podSpecOf(body fields) any {
	return valueAt(orDefault(valueAt(body, "spec", "template"), body), "spec")
}

// schedulerContainer returns the container of an object that has a schedulerImage, or nil.
func schedulerContainer(body fields) fields {
	if body["kind"] == "Job" { // Volcano's installer makes certificates with the webhook's image
		return nil
	}
	for _, container := range listAt(podSpecOf(body), "containers") {
		if schedulerImage.MatchString(textAt(container, "image")) {
			return mappingOf(container)
		}
	}
	return nil
}

// schedulerIn returns the name of the scheduler's image that an object runs, or "".
func schedulerIn(body fields) string {
	match := schedulerImage.FindStringSubmatch(textAt(schedulerContainer(body), "image"))
	if match == nil {
		return ""
	}
	return match[1]
}

func (s *Set) runs(scheduler string) bool {
	for _, o := range s.objects {
		if schedulerIn(o.body) == scheduler && valueAt(o.body, "spec", "replicas") != 0 {
			return true
		}
	}
	return false
}

// flagValues returns each value that the scheduler's container in an object gives to a flag.
func flagValues(body fields, flag string) (values []string) {
	container := schedulerContainer(body)
	for _, argument := range slices.Concat(listAt(container, "command"), listAt(container, "args")) {
		if value, isFlag := strings.CutPrefix(textAt(argument), flag+"="); isFlag {
			values = append(values, value)
		}
	}
	return values
}

// changesSchedulingFlag reports whether a difference gives such a flag another value. A flag keeps its value if it
// moves between command and args, or if its default is written out.
func (p *pair) changesSchedulingFlag(d difference) bool {
	name, _ := d.path.last().(itemName)
	valuesIn := func(v *version) (values []string) {
		container := schedulerContainer(v.objects[d.key].body)
		for _, argument := range slices.Concat(listAt(container, "command"), listAt(container, "args")) {
			word := textAt(argument)
			if flagName(word) == string(name) && !slices.Contains(defaultFlags, word) {
				values = append(values, word)
			}
		}
		return values
	}
	return schedulingFlag.MatchString(string(name)) && !slices.Equal(valuesIn(p.before), valuesIn(p.after))
}

// missingConfigurations returns the schedulers in which the volume of today's configuration no longer has a ConfigMap.
// Other volumes may have theirs in another repository.
func (u *update) missingConfigurations() (all []outage) {
	for _, key := range u.to.keys() {
		was, is := u.from.objects[key], u.to.objects[key]
		if was == nil || schedulerIn(is.body) == "" {
			continue
		}
		sourceOf := func(volume any) objectKey {
			return objectKey{kind: "ConfigMap", namespace: key.namespace, name: textAt(volume, "configMap", "name")}
		}
		_, oldVolumes := byName(listAt(podSpecOf(was.body), "volumes"))
		for _, volume := range listAt(podSpecOf(is.body), "volumes") {
			old := u.from.objects[sourceOf(oldVolumes[nameOfItem(volume)])]
			source := sourceOf(volume)
			isMissing := source.name != "" && u.to.objects[source] == nil
			if isMissing && old != nil && holdsConfiguration(old.body) {
				all = append(all, outage{key: key, reason: "loses its configuration, because its ConfigMap " + source.name + " does not exist"})
			}
		}
	}
	return all
}
