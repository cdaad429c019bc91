import assert from 'node:assert/strict';

// shows asserts that a text is a value rounded to the text's last digit or unit.
export function shows(text, value) {
  if (value === null) return assert.match(text, /^(never|–|-)$/);
  const units = {d: 86400, h: 3600, m: 60, s: 1, ms: 0.001, '%': 0.01};
  let sum = 0, precision;
  for (const [, number, decimals = '', unit] of text.replaceAll(',', '').matchAll(/(\d+(?:\.(\d+))?)(ms|[dhms%])?/g)) {
    sum += number * (units[unit] ?? 1);
    precision = (units[unit] ?? 1) / 10 ** decimals.length;
  }
  assert.ok(Math.abs(sum - value) <= precision * 0.5001, `${text} does not show ${value}`);
}
