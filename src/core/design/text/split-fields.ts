/** Splits at commas outside brackets, so that "price decimal(10, 2)" stays one field. */
export function splitFields(text: string): readonly string[] {
  const fields = [""];
  let depth = 0;
  for (const char of text) {
    if ("([{<".includes(char)) depth += 1;
    else if (")]}>".includes(char)) depth = Math.max(0, depth - 1);
    if (char === "," && depth === 0) fields.push("");
    else fields[fields.length - 1] += char;
  }
  return fields.map((field) => field.trim()).filter((field) => field !== "");
}
