package cli

import (
	"regexp"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/scenario"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// packedSettings is the section of the policy reference on lists and mappings. It has ' in the
// place of backquotes.
const packedSettings = `
## Lists and mappings

A parameter that holds several settings can be written as YAML, in the layout that the scheduler
itself uses, or as the text that the tables above show. Both forms give the same run, and its
manifest records the text with sorted keys.

'''yaml
policies:
- name: volcano
  actions: [enqueue, allocate, reclaim]
  tiers:
  - plugins: [priority, {name: gang, enablePreemptable: false}]
  - plugins:
    - proportion
    - {name: binpack, arguments: {binpack.weight: 10}}
  queues:
  - {name: research, weight: 3, capability: {gpu: 48}}
- name: yunikorn
  weights: {gpu: 3, cpu: 1}
  queues:
  - name: root.lab
    resources: {max: {gpu: 48}}
    queues:
    - {name: research, properties: {priority.offset: 10}}
- name: gang
  gates: {PartialAdmission: false}
'''

The parameters 'resources', 'shape', 'weights' and 'gates' are mappings. Queues may also be a mapping
from names to settings. 'nvidia.com/gpu' stands for 'gpu', and 'vcore' for 'cpu'. A name or value
with a space, a comma, a semicolon, a parenthesis or '=' is refused.

'--set', the axes of a study and 'size --vary' reach a single setting, whether the scenario has
YAML, text or the default. A policy that the scenario does not list is added to its list, so
'--policy volcano' and a setting of Volcano work with any scenario or log. A name with dots goes in
brackets. The value 'null' removes a setting or an entry, and a mapping replaces or adds an entry.

'''
--set policies[volcano].queues[research].weight=2
--set policies[volcano].tiers[binpack].arguments.binpack.weight=5
--set policies[volcano].tiers[1].plugins[drf]={}
--set policies[yunikorn].queues[root.lab].resources.max.gpu=32
--set policies[gang].gates.PartialAdmission=true
'''

An entry in 'queues' replaces all that the policy derives from the quota of the queue. With
'fromQuota: true' it changes only the settings that it names. An override adds such an entry for a
queue of the scenario that has none. Under Volcano the derived weight is the quota in GPUs, so
choose a single weight on that scale.

A queue may have any name. Put it in double quotes where it would be misread, as in
'queues["Lab [EU]"].weight' in a path, or '"ML Research"(weight=2)' in the text of the parameter.

An override of the default 'tiers' keeps the plugin network-topology-aware with the argument
'onlyIfRequested: true', which turns it off unless a job or 'mode' requests a topology. Neither
'fromQuota' nor 'onlyIfRequested' exists in the real schedulers.
`

func TestPackedSettingsExamplesAreValid(t *testing.T) {
	const rest = `apiVersion: gangplan/v1
kind: Scenario
cluster: {synthetic: {hosts: 1, gpus: 8}}
workload: {jobs: [{id: a, gpus: 1, duration: 1m}]}
`
	example := strings.TrimPrefix(strings.Split(packedSettings, "'''")[1], "yaml")
	f, err := file.Parse("example.yaml", []byte(rest+example))
	if err != nil {
		t.Fatal(err)
	}
	for _, set := range regexp.MustCompile(`(?m)^--set (.*)=(.*)$`).FindAllStringSubmatch(packedSettings, -1) {
		o, err := file.Set("--set", set[1], set[2])
		if err != nil {
			t.Fatal(err)
		}
		f, err = f.With(o)
		if err != nil {
			t.Fatal(err)
		}
	}
	if _, err := scenario.Resolve(f, "."); err != nil {
		t.Error(err)
	}
}
