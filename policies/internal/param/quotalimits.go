package param

import "github.com/gangplan/gangplan/policies"

const quotaLimits = "quotaLimits"

// QuotaLimits declares whether a scheduler that has no quotas takes them for its own kind of upper limit,
// which it names.
func QuotaLimits(limit string) policies.Param {
	return policies.Param{Name: quotaLimits, Values: []string{"on", "off"}, Default: "on",
		Doc: "whether a queue's quota, with what it may borrow, becomes its " + limit}
}

// HasQuotaLimits reads the parameter of QuotaLimits.
func HasQuotaLimits(s policies.Settings) bool { return s.Get(quotaLimits) == "on" }
