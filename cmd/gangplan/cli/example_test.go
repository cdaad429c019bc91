package cli_test

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"log"
	"os"

	"github.com/gangplan/gangplan/cmd/gangplan/cli"
)

// A program asks what 50 % more jobs would do to the waits, and reads the answer from the JSON.
func ExampleRun() {
	args := []string{
		"run", "../../../docs/guides/month.csv", "--nodes", "3x4x8", "--policy", "kueue",
		"--set", "demand=1.5", "--replays", "1", "-o", "json",
	}
	var out bytes.Buffer
	if code := cli.Run(context.Background(), args, nil, &out, os.Stderr); code != 0 {
		log.Fatalf("gangplan exited with %d", code)
	}

	var result struct {
		Answer struct {
			Decision struct{ Kind string }
			Rows     []struct {
				Name  string
				Means map[string]float64
			}
		}
	}
	if err := json.Unmarshal(out.Bytes(), &result); err != nil {
		log.Fatal(err)
	}

	fmt.Println(result.Answer.Decision.Kind)
	for _, row := range result.Answer.Rows {
		fmt.Printf("%s: p95 wait of %.0f hours\n", row.Name, row.Means["mean_p95_wait_seconds"]/3600)
	}
	// Output:
	// effect
	// what-if: p95 wait of 30 hours
	// today: p95 wait of 17 hours
}
