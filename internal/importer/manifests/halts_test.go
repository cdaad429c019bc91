package manifests

import "testing"

func TestVolcanoHaltsOnAHierarchy(t *testing.T) {
	tree := edited(volcano, "{name: drf}", "{name: capacity, enableHierarchy: true}", "weight: 2", "parent: org, capability: {nvidia.com/gpu: 10}") +
		volcanoParent("capability: {nvidia.com/gpu: 12}")
	aboveNodes, aboveParent := edited(tree, "12", "17"), edited(tree, "10", "13")
	flat := edited(tree, ", enableHierarchy: true", "")
	for name, c := range map[string]struct{ before, after, release, want string }{
		"above the nodes":         {tree, aboveNodes, "1.13.2", "Queue/org"},
		"above the parent":        {tree, aboveParent, "1.11.0", "Queue/team"},
		"the hierarchy turned on": {edited(flat, "12", "17"), aboveNodes, "1.12.4", "Queue/org"},
		"a later release":         {tree, aboveNodes, "1.14.0", ""},
		"equal limits":            {tree, edited(tree, "10", "16", "12", "16"), "1.13.2", ""},
		"guessed CPUs":            {tree, edited(tree, "12", "12, cpu: 9999"), "1.13.2", ""},
		"no hierarchy":            {flat, edited(flat, "12", "17"), "1.13.2", ""},
		"proportion":              {tree, edited(aboveNodes, "capacity", "proportion"), "1.13.2", ""},
	} {
		site := siteWith(t, oneJob)
		site.Releases = map[string]string{"volcano": c.release}
		change, err := compareTexts(t, site, c.before, c.after)
		if err != nil {
			t.Fatal(err)
		}
		got := ""
		for _, o := range change.Review.Outages {
			got += o.Object
		}
		if got != c.want {
			t.Errorf("%s: outages = %v, want one of %q", name, change.Review.Outages, c.want)
		}
	}
}
