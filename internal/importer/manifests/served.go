package manifests

import (
	"slices"
	"strings"
)

const definitionKind = "CustomResourceDefinition"

var irregularPlural = strings.NewReplacer("classs", "classes", "topologys", "topologies")

// definition returns the key of the CustomResourceDefinition of one of policyKinds.
func (k objectKey) definition() objectKey {
	plural := irregularPlural.Replace(strings.ToLower(k.kind) + "s")
	return objectKey{group: "apiextensions.k8s.io", kind: definitionKind, name: plural + "." + k.group}
}

func notServed(key objectKey, apiVersion string) outage {
	return outage{key: key, reason: "has the API version " + apiVersion + ", which is not served"}
}

// refusedVersions returns an outage for each API version of an object, or of a configuration that it holds, that isRefused.
func (s *Set) refusedVersions(isRefused func(key objectKey, group, version string) bool) (all []outage) {
	for _, key := range s.keys() {
		o := s.objects[key]
		var written []string
		if valueAt(o.body, "metadata", "uid") == nil { // else an API server has printed it
			written = append(written, o.apiVersion)
		}
		for _, entry := range mappingOf(o.body["data"]) {
			if isConfiguration(entry) {
				written = append(written, textAt(entry, "apiVersion"))
			}
		}
		slices.Sort(written)

		for _, apiVersion := range written {
			group, version, _ := strings.Cut(apiVersion, "/")
			if isRefused(key, group, version) {
				all = append(all, notServed(key, apiVersion))
			}
		}
	}
	return all
}

const (
	kueueConfigGroup         = "config." + kueueGroup
	kubeSchedulerConfigGroup = "kubescheduler.config.k8s.io"
)

// versionsByGroup has those that some release serves. The reader rejects v1alpha1 for the kinds of Kueue that lack it.
var versionsByGroup = map[string][]string{
	kueueGroup:               {"v1alpha1", "v1beta1", "v1beta2"},
	kueueConfigGroup:         {"v1beta1", "v1beta2"},
	volcanoGroup:             {"v1beta1"},
	kubeSchedulerConfigGroup: {"v1beta1", "v1beta2", "v1beta3", "v1"},
}

// definedVersions returns by name the versions in the CustomResourceDefinition of an object, if the manifests have it.
func (s *Set) definedVersions(key objectKey) fields {
	definition := s.objects[key.definition()]
	if definition == nil || !key.isPolicy() {
		return nil
	}
	_, versions := byName(listAt(definition.body, "spec", "versions"))
	return versions
}

func unservedVersions(s *Set) []outage {
	return s.refusedVersions(func(key objectKey, group, version string) bool {
		defined := s.definedVersions(key)
		switch {
		case len(defined) > 0:
			return valueAt(defined, version, "served") != true
		case group == schedulingGroup && key.kind == "PriorityClass":
			return version != "v1"
		}
		return versionsByGroup[group] != nil && !slices.Contains(versionsByGroup[group], version)
	})
}

// kueueVersionIn returns a rule against a version of some API groups. A CustomResourceDefinition among the manifests overrules it.
func kueueVersionIn(refused string, groups ...string) func(*Set) []outage {
	return func(s *Set) []outage {
		return s.refusedVersions(func(key objectKey, group, version string) bool {
			return slices.Contains(groups, group) && version == refused && len(s.definedVersions(key)) == 0
		})
	}
}

// removedConfiguration returns a rule against a version of kube-scheduler's configuration.
func removedConfiguration(removed string) func(*Set) []outage {
	return func(s *Set) []outage {
		return s.refusedVersions(func(_ objectKey, group, version string) bool {
			return group == kubeSchedulerConfigGroup && version == removed
		})
	}
}

// removedGangVersion returns a rule against a version of the kinds for kube-scheduler's own gangs.
func removedGangVersion(removed string) func(*Set) []outage {
	return func(s *Set) []outage {
		return s.refusedVersions(func(key objectKey, group, version string) bool {
			return group == schedulingGroup && key.kind != "PriorityClass" && version == removed
		})
	}
}

// oldConfigurationOfKueue finds a Configuration of v1beta1, also in the values of Kueue's chart.
func oldConfigurationOfKueue(s *Set) (all []outage) {
	const old = kueueConfigGroup + "/v1beta1"
	isOld := func(configuration any) bool { return textAt(configuration, "apiVersion") == old }
	for _, key := range s.keys() {
		if o := s.objects[key]; o.apiVersion == old || slices.ContainsFunc(possibleConfigurationsOfKueue(o.body), isOld) {
			all = append(all, kueueProgram.stops(key, "its Configuration has the API version v1beta1, and only v1beta2 is read"))
		}
	}
	return all
}
