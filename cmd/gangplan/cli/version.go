package cli

import (
	"encoding/json"
	"fmt"
	"runtime"
	"runtime/debug"

	"github.com/spf13/cobra"

	"github.com/gangplan/gangplan/internal/model/extension"
	"github.com/gangplan/gangplan/internal/scenario/file"
)

// module is the main package of another module that embeds the command tree. It is "" for gangplan
// itself, which has no published address.
var module = func() string {
	if info, ok := debug.ReadBuildInfo(); ok && extension.IsOwnProgram() {
		return info.Path
	}
	return ""
}()

// releaseVersion is set by the linker in `make dist`.
var releaseVersion string

// version returns the release, else the main module's recorded version, or devel.
func version() string {
	if releaseVersion != "" {
		return releaseVersion
	}
	if info, ok := debug.ReadBuildInfo(); ok && info.Main.Version != "" && info.Main.Version != "(devel)" {
		return info.Main.Version
	}
	return "devel"
}

func newVersion() *cobra.Command {
	var format string
	cmd := &cobra.Command{
		Use:   "version",
		Short: "Which version of gangplan is this?",
		Args:  noArguments(""),
		RunE: func(cmd *cobra.Command, _ []string) error {
			if format == "json" {
				return json.NewEncoder(cmd.OutOrStdout()).Encode(map[string]string{"version": version(), "go": runtime.Version(),
					"platform": runtime.GOOS + "/" + runtime.GOARCH, "scenario": file.APIVersion})
			}
			_, err := fmt.Fprintf(cmd.OutOrStdout(), "gangplan %s %s %s/%s\n", version(), runtime.Version(), runtime.GOOS, runtime.GOARCH)
			return err
		},
	}
	formatVar(cmd, &format, "text", "json")
	return cmd
}
