package slurm

import (
	"regexp"

	"github.com/gangplan/gangplan/internal/format/slurm"
)

// readSetting matches the settings of slurm.conf whose values the import reads or reports.
var readSetting = regexp.MustCompile(`(?i)^(ClusterName|BOOT_TIME|SLURM_VERSION|PrivateData|AccountingStorage(Enforce|TRES|Type)|` +
	`Scheduler(Type|Parameters)|SelectType(Parameters)?|Topology(Plugin|Param)|Preempt(Type|Mode|ExemptTime|Parameters)|JobRequeue|` +
	`Priority(Type|Flags|FavorSmall|MaxAge|DecayHalfLife|CalcPeriod|UsageResetPeriod|SiteFactorPlugin|Weight\w+)|` +
	`DefMemPer(CPU|GPU)|JobDefaults|Licenses|CompleteWait|MCSPlugin|SuspendTime)$`)

// redactConfig returns the output of scontrol show config with the names of all settings, but only the values that
// the import needs. Others can hold a credential, as the URL in JobCompLoc does.
func redactConfig(config []byte) []byte {
	return slurm.RewriteConfig(string(config), func(key, value string) string {
		switch {
		case readSetting.MatchString(key):
			return value
		case key == "AuthInfo":
			return credExpire.FindString(value)
		}
		return "(left out)"
	})
}
