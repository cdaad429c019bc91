package kubernetes

import (
	"encoding/json"
	"maps"
	"regexp"
	"strings"

	"github.com/gangplan/gangplan/internal/format/kustomize"
)

const kueueConfigKey, yunikornConfigKey = "controller_manager_config.yaml", "queues.yaml"

// The ConfigMaps of the Helm charts. Volcano's begins with the name of its release.
const (
	volcanoConfigSuffix = "-scheduler-configmap"
	yunikornDefaults    = "yunikorn-defaults"
	yunikornOverrides   = "yunikorn-configs"
)

// schedulerConfigMaps returns the queries for the configurations of Volcano and YuniKorn. The schedulers' own pods
// show where they are installed; without those, the charts' usual places stand in.
func schedulerConfigMaps(pods [][]byte) []query {
	release, volcanoNamespace, yunikornNamespace := "volcano", "volcano-system", "yunikorn"
	for _, data := range pods {
		var pod struct {
			Metadata struct {
				Name, Namespace string
				Labels          map[string]string
			}
		}
		_ = json.Unmarshal(data, &pod) // a pod that cannot be read is no scheduler's
		meta := pod.Metadata
		end := strings.LastIndex(meta.Name, "-scheduler-")
		switch {
		case meta.Labels["app"] == "volcano-scheduler" && end > 0:
			release, volcanoNamespace = meta.Name[:end], meta.Namespace
		case meta.Labels["app"] == "yunikorn" && strings.HasPrefix(meta.Name, "yunikorn-scheduler-"):
			yunikornNamespace = meta.Namespace
		}
	}
	get := func(row, name, namespace string) query {
		return query{name: row, args: []string{"configmap/" + name, "--namespace=" + namespace}, isOptional: true}
	}
	return []query{
		get("volcano"+volcanoConfigSuffix, release+volcanoConfigSuffix, volcanoNamespace),
		get(yunikornDefaults, yunikornDefaults, yunikornNamespace),
		get(yunikornOverrides, yunikornOverrides, yunikornNamespace),
	}
}

var (
	volcanoSetting  = regexp.MustCompile(`^volcano-scheduler.*\.conf$`)
	yunikornSetting = regexp.MustCompile(`^(queues\.yaml|service\.(disableGangScheduling|schedulingInterval)|admissionController\.filtering\..*)$`)
)

// redactConfigMap keeps the scheduling settings, and reports whether the ConfigMap belongs in a dump.
func redactConfigMap(o object) bool {
	meta, _ := o["metadata"].(object)
	name, _ := meta["name"].(string)
	data, _ := o["data"].(object)
	if name == yunikornDefaults || name == yunikornOverrides {
		maps.DeleteFunc(data, func(key string, _ any) bool { return !yunikornSetting.MatchString(key) })
		redactEntry(data, yunikornConfigKey, yunikornConfigKey)
		redactEntry(keepOnly(o["binaryData"], yunikornConfigKey+".gz"), yunikornConfigKey+".gz", yunikornConfigKey)
		return true // without settings it shows that YuniKorn's defaults apply
	}
	delete(o, "binaryData")
	if !strings.HasSuffix(name, volcanoConfigSuffix) {
		redactEntry(keepOnly(data, kueueConfigKey), kueueConfigKey, "Configuration")
		return len(data) > 0
	}
	maps.DeleteFunc(data, func(key string, _ any) bool { return !volcanoSetting.MatchString(key) })
	for key := range data {
		redactEntry(data, key, "volcano-scheduler.conf")
	}
	return len(data) > 0
}

// redactEntry redacts the configuration under a key of a ConfigMap, if it has one. holds is as in kustomize.Redact.
func redactEntry(data object, key, holds string) {
	text, exists := data[key].(string)
	switch {
	case !exists:
	case !kustomize.IsCompressed(key):
		data[key] = kustomize.Redact(holds, text)
	default:
		if plain, err := kustomize.Decompress(text); err == nil { // the import reports any other
			data[key] = kustomize.Compress(kustomize.Redact(holds, plain))
		}
	}
}
