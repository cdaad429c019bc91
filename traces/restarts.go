package traces

import (
	"fmt"
	"strconv"
	"strings"

	"github.com/gangplan/gangplan/internal/format/decode"
	"github.com/gangplan/gangplan/workloads"
)

// restart reads a restart of containers: AT+READY for all pods or AT+READY@RANK for one, in seconds, as in 7200+60@3.
func restart(_ *context, item string) (r workloads.Restart, err error) {
	when, rank, one := strings.Cut(item, "@")
	at, ready, ok := strings.Cut(when, "+")
	if !ok {
		return r, fmt.Errorf("%s is not a restart: expected AT+READY or AT+READY@RANK in seconds, such as 7200+60@3", decode.Quote(item))
	}
	if r.Time, err = seconds.parse(at); err != nil {
		return r, err
	}
	if r.Ready, err = seconds.parse(ready); err != nil {
		return r, err
	}
	if !one {
		r.Rank = workloads.AllPods
		return r, nil
	}
	n, err := parseInt32(rank, 0, "a rank", "the number of a pod, from 0")
	r.Rank = int32(n)
	return r, err
}

func restartText(r workloads.Restart) string {
	item := seconds.format(r.Time) + "+" + seconds.format(r.Ready)
	if r.Rank != workloads.AllPods {
		item += "@" + strconv.Itoa(int(r.Rank))
	}
	return item
}
