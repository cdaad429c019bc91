package hardware

import "testing"

func TestAUsersNameAddsOnlyDetailsToAModel(t *testing.T) {
	for name, want := range map[string]string{
		"H100": "h100", "NVIDIA-H100-80GB-HBM3": "h100", "speech/h100": "", "robotics-h100": "", "gpu/h100": "",
	} {
		if got := SelectedModel(name, []string{"a100", "h100"}); got != want {
			t.Errorf("%s selects %q, want %q", name, got, want)
		}
	}
}
