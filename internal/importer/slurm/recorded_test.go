package slurm

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/gangplan/gangplan/internal/format/slurm"
	"github.com/gangplan/gangplan/internal/format/tableread"
)

// withAnonymousCopy imports the site in a folder, and then its copy without names. It also returns their topology plugins.
func withAnonymousCopy(t *testing.T, dir string) (sites [2]*Files, plugins [2]string) {
	t.Helper()
	anonymous := t.TempDir()
	for i, from := range []string{dir, anonymous} {
		site, err := Read(from)
		if err != nil {
			t.Fatal(err)
		}
		start, err := site.Start(t.TempDir(), 0)
		if err != nil {
			t.Fatal(err)
		}
		saved, err := start.File()
		if err != nil {
			t.Fatal(err)
		}
		sites[i], plugins[i] = site, saved.Slurm.Topology.Plugin

		if from == dir {
			if _, err := site.WriteAnonymous(anonymous); err != nil {
				t.Fatal(err)
			}
		}
	}
	return sites, plugins
}

func TestRecordedSitesAreReadWhole(t *testing.T) {
	type facts struct {
		nodes, reservations, outOfService, waits int
		plugin                                   string
	}
	for name, want := range map[string]facts{"campus": {16, 2, 1, 12, "tree"}, "blocks": {11, 0, 0, 3, "block"}} {
		sites, plugins := withAnonymousCopy(t, "testdata/24.11/"+name)
		for i, site := range sites {
			got := facts{len(site.Nodes), len(site.rules.Reservations), len(site.Pending.OutOfService), len(site.Pending.Waits), plugins[i]}
			if got != want {
				t.Errorf("%s, copy %d: got %+v, want %+v", name, i, got, want)
			}
		}
		for _, node := range sites[0].Pending.OutOfService {
			if !strings.Contains(node.Reason, "Xid 79 on GPU 3") {
				t.Errorf("%s: node %+v lacks the reason of its drain", name, node)
			}
		}
	}
}

func TestAllColumnsOfSacctKeepTheirSubmit(t *testing.T) {
	var log *slurm.CleanLog
	err := tableread.WithFile("testdata/24.11/sacct-all.txt", func(src *tableread.Source) (err error) {
		log, err = slurm.CleanSacct(src, nil)
		return err
	})
	if err != nil || log.Dropped > 0 {
		t.Fatalf("got %+v and %v, want all rows", log, err)
	}
	for _, row := range log.Rows {
		if submit := strings.Split(row, "|")[slices.Index(log.Header, "Submit")]; !strings.HasPrefix(submit, "2027-") {
			t.Errorf("Submit = %q, want a date in %s", submit, row)
		}
	}
}

func TestWhichTopologyIsInEffect(t *testing.T) {
	const (
		shownConfig = "Configuration data as of 2026-03-02T08:00:00\nTopologyPlugin = topology/%s\n"
		slurmConf   = "SelectType=select/cons_tres\nTopologyPlugin=topology/%s\n"
		conf        = "SwitchName=a Nodes=g1\nSwitchName=b Nodes=g2\n"
		shown       = "SwitchName=a Level=0 Nodes=g1\nSwitchName=b Level=0 Nodes=g2\n"
		shownBlocks = "BlockName=a BlockIndex=0 Nodes=g1\nBlockName=b BlockIndex=1 Nodes=g2\n"
		yaml        = "- topology: main\n  tree: {switches: [{switch: a, nodes: g1}, {switch: b, nodes: g2}]}\n"
	)
	for _, c := range []struct{ config, plugin, topology, want string }{
		{shownConfig, "none", conf, ""},
		{shownConfig, "default", conf, ""},
		{shownConfig, "flat", conf, ""},
		{shownConfig, "tree", conf, "tree"},
		{shownConfig, "flat", shown, "tree"},
		{shownConfig, "flat", shownBlocks, "block"},
		{shownConfig, "flat", yaml, "tree"},
		{shownConfig, "default", yaml, ""},
		{slurmConf, "default", yaml, "tree"},
	} {
		site := imported(t, map[string]string{
			"nodes.txt": "NodeName=g[1-2] Gres=gpu:8\n", "config.txt": fmt.Sprintf(c.config, c.plugin), "topology.txt": c.topology,
		})
		if _, got := withAnonymousCopy(t, site.path); got != [2]string{c.want, c.want} {
			t.Errorf("%+v: plugins = %q", c, got)
		}
	}
}
