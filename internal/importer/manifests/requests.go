package manifests

import (
	"encoding/json"
	"regexp"

	"github.com/gangplan/gangplan/internal/base/labels"
	"github.com/gangplan/gangplan/internal/base/notice"
	"github.com/gangplan/gangplan/internal/kube"
	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/topology"
	"github.com/gangplan/gangplan/workloads"
)

// statedResources returns the resources besides GPUs for which some job has a request of its own.
func statedResources(s *scenario.Scenario) map[string]bool {
	hasDefaults := s.Assumptions.Has(notice.DefaultRequests)
	withoutGPUs := topology.Resources{topology.CPU: workloads.CPUPodCPU, topology.Memory: workloads.CPUPodMemory}
	isDefault := func(request topology.Resources, r topology.Resource) bool {
		if request[topology.GPU] == 0 {
			return hasDefaults && (request[r] == withoutGPUs[r] || request[r] == 0)
		}
		return hasDefaults && request[r] == scenario.GuessPerGPU(s)[r]*request[topology.GPU]/topology.Milli
	}
	stated := map[string]bool{"pods": true}
	for j := range s.Config.DistinctTemplates() {
		for _, set := range j.PodSets {
			stated["cpu"] = stated["cpu"] || !isDefault(set.Request, topology.CPU)
			stated["memory"] = stated["memory"] || !isDefault(set.Request, topology.Memory)
			for name := range set.Extended {
				stated[name] = true
			}
		}
	}
	stated["vcore"] = stated["cpu"]
	return stated
}

var quotaField = regexp.MustCompile(`^spec\.resourceGroups.*[rR]esources\[([^]]+)\]|` +
	`(?:^spec\.(?:capability|deserved|guarantee\.resource)|\]\.resources\.(?:max|guaranteed))\.(.+)`)

// resourceOfQuota returns the resource whose quota a difference changes, or "".
func resourceOfQuota(d difference) string {
	match := quotaField.FindStringSubmatch(d.path.String())
	if match == nil {
		return ""
	}
	return match[1] + match[2]
}

// unstatedResource returns the resource whose quota a difference changes if no job requests it, or else "".
func (p *pair) unstatedResource(d difference) string {
	name := resourceOfQuota(d)
	if p.stated[name] || labels.IsGPU(name) {
		return ""
	}
	return name
}

// ampleQuota has the resources that simulated pods request by default, with an amount that they do not exhaust.
var ampleQuota = map[string]string{"cpu": "1M", "vcore": "1M", "memory": "1Pi"}

// liftUnstatedQuotas edits an object so that no default request waits for quota. A quota of zero stays, because it
// rejects a request of any size.
func (p *pair) liftUnstatedQuotas(key objectKey, body fields) {
	limits := limitsOf(key, body)
	for _, l := range limits {
		switch {
		case ampleQuota[l.resource] == "" || p.stated[l.resource] || l.amount() == 0:
		case key.group == kueueGroup: // Kueue rejects a request for which it has no quota
			l.holder[l.key] = ampleQuota[l.resource]
		case l.field == "max": // YuniKorn ignores a max in which only zeros are left
			l.holder[l.key] = ampleQuota[l.resource]
		default:
			delete(l.holder, l.key)
		}
	}
	if key.kind == "Namespace" && limits != nil { // they are within a text
		annotation, _ := json.Marshal(limits[0].holder) // it was read from JSON
		mappingOf(valueAt(body, "metadata", "annotations"))[kube.NamespaceQuotaAnnotation] = string(annotation)
	}
}
