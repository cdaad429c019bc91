package kube

import (
	"fmt"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/base/limits"
	"github.com/gangplan/gangplan/internal/format/kustomize"
)

func TestCompressedQueuesOverridePlainOnes(t *testing.T) {
	const queues = "partitions: [{name: compressed}]\n"
	const configMap = "--- {apiVersion: v1, kind: ConfigMap, metadata: {name: yunikorn-configs}, " +
		"data: {queues.yaml: 'partitions: [{name: plain}]'}, binaryData: {queues.yaml.gz: '%s'}}\n"
	entry := kustomize.Compress(queues)
	_, d := demandOfText(t, podsInStates("R", "", "")+fmt.Sprintf(configMap, entry))
	got := d.Sources().ConfigMaps
	if len(got) != 1 || got[0].Text != queues || got[0].Key != "queues.yaml.gz" || len(d.NotModelled()) > 0 {
		t.Errorf("read %+v, without %v", got, d.NotModelled())
	}

	ofChart := strings.Replace(fmt.Sprintf(configMap, entry), "yunikorn-configs", yunikornDefaults, 1)
	for _, files := range [][]string{{queues, ofChart}, {ofChart, queues}} {
		d := &Dump{}
		for _, text := range files {
			if err := d.Add("dump.yaml", strings.NewReader(text)); err != nil {
				t.Fatal(err)
			}
		}
		if d.Sources().ConfigMaps[0].Key != "queues.yaml.gz" {
			t.Errorf("a decompressed copy hides the entry: %q", files)
		}
	}

	limits.ScenarioBytes.Set(1000)
	defer limits.ScenarioBytes.Set(0)
	for entry, want := range map[string]string{
		"not base64!": "illegal base64",
		entry[:32]:    "unexpected EOF",
		kustomize.Compress(queues + strings.Repeat("#", 1000)): "--max-scenario-bytes",
	} {
		err := fmt.Sprint((&Dump{}).Add("dump.yaml", strings.NewReader(fmt.Sprintf(configMap, entry))))
		if !strings.Contains(err, "dump.yaml:1:") || !strings.Contains(err, want) {
			t.Errorf("%s lacks its position or %q", err, want)
		}
	}
}
