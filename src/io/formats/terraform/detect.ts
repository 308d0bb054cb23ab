/** Matches the output of `terraform show -json` and raw state files, also from OpenTofu. */
export function detect(text: string): boolean {
  if (!/^\s*\{\s*"/.test(text)) return false;
  const has = (keys: string): boolean => new RegExp(`"(?:${keys})"\\s*:`).test(text);
  return (
    has("terraform_version|lineage") || (has("format_version") && has("planned_values|resource_changes|root_module"))
  );
}
