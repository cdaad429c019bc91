package manifests

import (
	"regexp"
	"slices"
	"strconv"
	"strings"
)

const definitionKind = "CustomResourceDefinition"

var irregularPlural = strings.NewReplacer("classs", "classes", "topologys", "topologies")

// definition returns the key of the CustomResourceDefinition of one of policyKinds.
func (k objectKey) definition() objectKey {
	plural := irregularPlural.Replace(strings.ToLower(k.kind) + "s")
	return objectKey{group: "apiextensions.k8s.io", kind: definitionKind, name: plural + "." + k.group}
}

// unservedVersions returns the API versions that the cluster would refuse in an object or in the configurations it holds.
func (s *Set) unservedVersions(key objectKey, o *object) (versions []string) {
	if !s.serves(key, o) || !s.readsConfiguration(o.apiVersion) {
		versions = append(versions, o.apiVersion)
	}
	for _, entry := range mappingOf(o.body["data"]) {
		version := textAt(entry, "apiVersion")
		if !s.readsConfiguration(version) {
			versions = append(versions, version)
		}
	}
	slices.Sort(versions)
	return versions
}

// beforeV1beta2 matches the releases of Kueue up to 0.14.
var beforeV1beta2 = regexp.MustCompile(`^v?0\.(\d|1[0-4])\b`)

func (s *Set) serves(key objectKey, o *object) bool {
	_, version, _ := strings.Cut(o.apiVersion, "/")
	definition := s.objects[key.definition()]
	switch {
	case valueAt(o.body, "metadata", "uid") != nil: // an API server has printed it
		return true
	case key.isPolicy() && definition != nil && listAt(definition.body, "spec", "versions") != nil:
		_, versions := byName(listAt(definition.body, "spec", "versions"))
		return valueAt(versions, version, "served") == true
	case key.group == kueueGroup && version == "v1beta2":
		return !beforeV1beta2.MatchString(s.dump.KueueVersion)
	case key.group == kueueGroup: // the reader rejects v1alpha1 for the kinds that lack it
		return version == "v1beta1" || version == "v1alpha1"
	case key.group == volcanoGroup:
		return version == "v1beta1"
	case key.group == "scheduling.k8s.io" && key.kind == "PriorityClass":
		return version == "v1"
	}
	return true
}

// removedIn has the first minor release of kube-scheduler that no longer reads a version of its configuration.
var removedIn = map[string]int{"v1beta1": 23, "v1beta2": 28, "v1beta3": 29}

// readsConfiguration is false for an API version of a scheduler's configuration with which that scheduler does not start.
func (s *Set) readsConfiguration(apiVersion string) bool {
	group, version, _ := strings.Cut(apiVersion, "/")
	switch group {
	case "config." + kueueGroup:
		return version == "v1beta1" || version == "v1beta2" && !beforeV1beta2.MatchString(s.dump.KueueVersion)
	case "kubescheduler.config.k8s.io":
		return version == "v1" || s.kubeSchedulerMinor() < removedIn[version]
	}
	return true
}

// kubeSchedulerTag also matches scheduler-plugins, whose release 0.29 is built on Kubernetes 1.29.
var kubeSchedulerTag = regexp.MustCompile(`(?:^|/)kube-scheduler:v?[01]\.(\d+)\.`)

// kubeSchedulerMinor returns the oldest minor release among the images, or 0 if none is known.
func (s *Set) kubeSchedulerMinor() int {
	var minors []int
	for _, o := range s.objects {
		match := kubeSchedulerTag.FindStringSubmatch(textAt(schedulerContainer(o.body), "image"))
		if match != nil {
			minor, _ := strconv.Atoi(match[1]) // the pattern matches only digits
			minors = append(minors, minor)
		}
	}
	if minors == nil {
		return 0
	}
	return slices.Min(minors)
}
