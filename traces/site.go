package traces

import (
	"fmt"
	"math"
	"slices"
	"strings"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/internal/format/tableread"
	"github.com/gangplan/gangplan/workloads"
)

// siteFields say who submitted a job, and under which of its site's rules.
var siteFields = []field[job]{
	nameField("user", func(j *job) *string { return &j.User }),
	nameField("account", func(j *job) *string { return &j.Account }),
	nameField("partition", func(j *job) *string { return &j.Partition }),
	nameField("qos", func(j *job) *string { return &j.QOS }),
	nameField("recorded_queue", func(j *job) *string { return &j.RecordedQueue }),
	boolField("one_pod_per_node", func(j *job) *bool { return &j.OnePodPerNode }),
	nameField("slurm_reservation", func(j *job) *string { return &j.Slurm.Reservation }),
	integer("slurm_nice", parseNice, func(j *job) *int32 { return &j.Slurm.Nice }),
	count("slurm_switches", func(j *job) *int32 { return &j.Slurm.Switches }),
	quantity("slurm_switches_wait_seconds", seconds, func(j *job) *int64 { return &j.Slurm.SwitchesWait }),
	count("slurm_segment", func(j *job) *int32 { return &j.Slurm.Segment }),
	boolField("slurm_exclusive", func(j *job) *bool { return &j.Slurm.Exclusive }),
	{"slurm_requeue", flag, setRequeue, func(j *job) string { return requeueTexts[j.Slurm.Requeue] }},
	nameField("slurm_gpu_type", func(j *job) *string { return &j.Slurm.GPUType }),
	count("slurm_shards", func(j *job) *int32 { return &j.Slurm.Shards }),
}

const userColumns = "user username userid owner"

// ownerNames lists the columns of the fields that may also be the tenant's, as commonNames does.
var ownerNames = []struct{ field, names string }{
	{"user", userColumns},
	{"account", "account"},
}

func isOwnerField(name string) bool { return name == "user" || name == "account" }

// bindOwners finds the user and the account, whether or not the tenant has the same column.
func (m *mapping) bindOwners() {
	for _, owner := range ownerNames {
		for name := range strings.FieldsSeq(owner.names) {
			at := slices.IndexFunc(m.header, func(h string) bool { return tableread.Key(h) == name })
			if at >= 0 {
				m.set(owner.field, binding{column: at})
			}
		}
	}
}

// bindNamespaceAsTenant makes the namespace the team, unless another column is. A user is the tenant only for lack of a team.
func (m *mapping) bindNamespaceAsTenant() {
	if !m.hasField("namespace") {
		return
	}

	isOfTenant := func(n renaming) bool { return n.field == "tenant" }
	tenant, isBound := m.bound["tenant"]
	isGuess := slices.ContainsFunc(m.renamed, isOfTenant)
	isUser := isGuess && slices.Contains(strings.Fields(userColumns), tableread.Key(m.header[tenant.column]))
	if isBound && !isUser {
		return
	}

	m.bound["tenant"] = m.bound["namespace"]
	m.renamed = slices.DeleteFunc(m.renamed, isOfTenant)
	m.hasNamespaceAsTenant = true
}

// needsEmptyTenant reports whether a reader would take the user or the account in texts for the tenant,
// unless the file has a tenant too.
func needsEmptyTenant(texts []string) bool {
	return texts[slots["tenant"]] == "" && (texts[slots["user"]] != "" || texts[slots["account"]] != "")
}

func parseNice(s string) (int64, error) {
	return parseInt32(s, math.MinInt32, "a nice value", "a whole number such as 100")
}

var requeueTexts = [...]string{workloads.RequeueDefault: "", workloads.RequeueYes: "true", workloads.RequeueNo: "false"}

func setRequeue(_ *context, j *job, s string) error {
	i := slices.Index(requeueTexts[:], s)
	if i < 0 {
		return fmt.Errorf("%s is neither true nor false", decode.Quote(s))
	}
	j.Slurm.Requeue = workloads.RequeueChoice(i)
	return nil
}
