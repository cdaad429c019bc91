package manifests

import (
	"testing"

	"gopkg.in/yaml.v3"

	"github.com/gangplan/gangplan/internal/format/kustomize"
)

func TestCompressedQueuesAreComparedByField(t *testing.T) {
	configMap := "{kind: ConfigMap, data: {queues.yaml: old}, binaryData: {queues.yaml.gz: " + kustomize.Compress("partitions: [{name: p}]") + "}}"
	var document yaml.Node
	if err := yaml.Unmarshal([]byte(configMap), &document); err != nil {
		t.Fatal(err)
	}
	s := &Set{objects: map[objectKey]*object{}}
	if err := s.addNode("a.yaml", document.Content[0]); err != nil {
		t.Fatal(err)
	}
	body := s.objects[objectKey{kind: "ConfigMap"}].body
	if !holdsConfiguration(body) || len(mappingOf(body["binaryData"])) > 0 {
		t.Error(body)
	}
}
