package advise

import "encoding/json"

// object is a Kubernetes object, or a part of one.
type object map[string]any

func (o object) String() string {
	data, err := json.Marshal(o)
	if err != nil {
		panic("advise: an object cannot be written: " + err.Error())
	}
	return string(data)
}
