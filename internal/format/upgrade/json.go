package upgrade

import (
	"bytes"
	"encoding/json"
)

// An object is a JSON object of a stored result. Its numbers are json.Number, so that no stored figure changes.
type object = map[string]any

// result applies some steps to a stored result of v1alpha1, whose oldest kinds have no apiVersion. It returns any other text as it is,
// also an invalid one, whose reader knows what to expect. The error is that of RefuseLater.
func result(data []byte, steps ...func(object)) ([]byte, error) {
	var header struct {
		APIVersion string `json:"apiVersion"`
	}
	if invalid := json.Unmarshal(data, &header); invalid != nil {
		return data, nil
	}
	if header.APIVersion != alpha && header.APIVersion != "" {
		return data, RefuseLater(header.APIVersion)
	}

	var root object
	d := json.NewDecoder(bytes.NewReader(data))
	d.UseNumber()
	if invalid := d.Decode(&root); invalid != nil || root == nil {
		return data, nil
	}
	for _, step := range steps {
		step(root)
	}
	root["apiVersion"] = Current
	return json.Marshal(root)
}

// objectsAt returns the objects at a path of keys. A list on the way stands for each of its entries.
func objectsAt(value any, keys ...string) (found []object) {
	switch value := value.(type) {
	case []any:
		for _, entry := range value {
			found = append(found, objectsAt(entry, keys...)...)
		}
	case object:
		if len(keys) == 0 {
			return []object{value}
		}
		return objectsAt(value[keys[0]], keys[1:]...)
	}
	return found
}
