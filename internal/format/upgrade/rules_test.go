package upgrade

import (
	"fmt"
	"testing"
)

func TestTheRulesThatAnEarlierReleaseGeneratedGetTheirMark(t *testing.T) {
	const (
		ofLog    = "{apiVersion: gangplan/v1, kind: Scenario, workload: {logged: {policyFromFlag: true}, rules: [%s]}}"
		ofUser   = "{apiVersion: gangplan/v1, kind: Scenario, workload: {rules: [%s]}}"
		toQueue  = "{when: {tenant: a}, set: {queue: a}%s}"
		toPool   = "{when: {class: {partition: big}}, set: {gpuModels: [big]}%s}"
		toModel  = "{when: {gpuModel: a100}, set: {gpuModels: [h100]}%s}"
		twoParts = "{when: {tenant: a}, set: {queue: a, priority: 1}%s}"
		mark     = ", generated: true"
	)
	for _, c := range []struct{ scenario, rule, wantMark string }{
		{ofLog, toQueue, mark},
		{ofLog, toPool, mark},
		{ofLog, "{when: {queue: a}, set: {queue: others}%s}", mark},
		{ofLog, "{when: {queue: a}, set: {queue: b}%s}", ""},
		{ofLog, toModel, ""},
		{ofLog, twoParts, ""},
		{ofLog, "{set: {queue: b}%s}, {set: {queue: a}, generated: true}", ""},
		{ofUser, toQueue, ""},
	} {
		stored := fmt.Sprintf(c.scenario, fmt.Sprintf(c.rule, ""))
		root := parsed(t, stored)
		Document(root)
		expectNodes(t, stored, root, fmt.Sprintf(c.scenario, fmt.Sprintf(c.rule, c.wantMark)))
	}
}
