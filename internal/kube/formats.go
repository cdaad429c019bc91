package kube

import (
	"math"
	"strings"
	"time"

	"k8s.io/apimachinery/pkg/api/resource"
	"k8s.io/apimachinery/pkg/api/validate/content"
	"k8s.io/apimachinery/pkg/util/validation"
)

// stringFormat is a string format with its description for messages.
type stringFormat struct {
	ok          func(string) bool
	description string
}

var formats = map[string]*stringFormat{
	"name":      {passes(validation.IsDNS1123Subdomain), "a name of lower-case letters, digits, - and ."},
	"label":     {passes(validation.IsDNS1123Label), "a name of at most 63 lower-case letters, digits and -"},
	"key":       {passes(content.IsLabelKey), "a name such as cpu or example.com/rack"},
	"value":     {passes(content.IsLabelValue), "a value of at most 63 letters, digits, -, _ and ."},
	"quantity":  {isQuantity, "a quantity such as 8, 500m or 96Gi"},
	"amount":    {isAmount, "a quantity of at least 0, such as 8, 500m or 96Gi"},
	"duration":  {isDurationFrom(math.MinInt64), "a duration such as 90s or 1h30m"},
	"span":      {isDurationFrom(0), "a duration of at least 0, such as 90s or 1h30m"},
	"longer":    {isDurationFrom(time.Nanosecond), "a duration of more than 0, such as 90s or 1h30m"},
	"time":      {isTime, "a time such as 2025-06-01T12:00:00Z"},
	"intorpart": {isIntOrPercent, "a number of pods or a percentage"},
}

// passes adapts a validator of apimachinery, which returns a list of violations.
// IsNamespaceName reports whether Kubernetes allows a name for a namespace.
func IsNamespaceName(name string) bool { return len(validation.IsDNS1123Label(name)) == 0 }

func passes(validate func(string) []string) func(string) bool {
	return func(s string) bool { return len(validate(s)) == 0 }
}

// formatCache maps strings to a format that they match. The validators use regular expressions,
// and a dump repeats the same labels on every node.
type formatCache map[string]*stringFormat

func (c *formatCache) matches(f *stringFormat, s string) bool {
	const maxEntries = 4096
	if (*c)[s] == f {
		return true
	}
	if !f.ok(s) {
		return false
	}
	if *c == nil || len(*c) == maxEntries {
		*c = formatCache{}
	}
	(*c)[strings.Clone(s)] = f
	return true
}

func isQuantity(s string) bool {
	_, err := resource.ParseQuantity(s)
	return err == nil
}

func isAmount(s string) bool {
	q, err := resource.ParseQuantity(s)
	return err == nil && q.Sign() >= 0
}

func isDurationFrom(least time.Duration) func(string) bool {
	return func(s string) bool {
		d, err := time.ParseDuration(s)
		return err == nil && d >= least
	}
}

func isTime(s string) bool {
	_, err := time.Parse(time.RFC3339, s)
	return err == nil
}

func isIntOrPercent(s string) bool {
	s = strings.TrimSuffix(s, "%")
	return s != "" && strings.Trim(s, "0123456789") == ""
}
