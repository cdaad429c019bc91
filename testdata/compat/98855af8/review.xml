<?xml version="1.0" encoding="UTF-8"?>
<testsuites name="gangplan check inputs/after.yaml" tests="1" failures="1" errors="0">
  <testsuite name="manifests" tests="1" failures="1" errors="0" file="inputs/after.yaml">
    <testcase classname="manifests" name="outcome">
      <failure message="11 jobs of llm no longer fit." type="failed"></failure>
    </testcase>
  </testsuite>
</testsuites>
