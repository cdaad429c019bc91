package kubernetes

import (
	"encoding/json"
	"fmt"
	"maps"
	"regexp"
	"strings"

	"github.com/gangplan/gangplan/internal/format/kustomize"
)

const kueueConfigKey = "controller_manager_config.yaml"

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
	// volcanoMetrics matches the section that has the address and the password of a monitoring system.
	volcanoMetrics = regexp.MustCompile(`(?m)^metrics:.*(\n([ \t#].*|\r?$))*`)
)

// redactConfigMap keeps the scheduling settings, and reports whether the ConfigMap belongs in a dump.
func redactConfigMap(o object) bool {
	meta, _ := o["metadata"].(object)
	name, _ := meta["name"].(string)
	data, _ := o["data"].(object)
	if name == yunikornDefaults || name == yunikornOverrides {
		keepOnly(o["binaryData"], "queues.yaml.gz")
		maps.DeleteFunc(data, func(key string, _ any) bool { return !yunikornSetting.MatchString(key) })
		return true // without settings it shows that YuniKorn's defaults apply
	}
	delete(o, "binaryData")
	if !strings.HasSuffix(name, volcanoConfigSuffix) {
		return len(keepOnly(data, kueueConfigKey)) > 0
	}
	maps.DeleteFunc(data, func(key string, _ any) bool { return !volcanoSetting.MatchString(key) })
	for key, text := range data {
		data[key] = volcanoMetrics.ReplaceAllLiteralString(fmt.Sprint(text), kustomize.Redacted+" metrics\n")
	}
	return len(data) > 0
}
