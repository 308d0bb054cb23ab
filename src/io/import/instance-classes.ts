/** The vCPUs of the sizes that AWS names without a multiplier. */
const awsSizes: Readonly<Record<string, number>> = { nano: 1, micro: 1, small: 1, medium: 2, large: 2, xlarge: 4 };

/** Patterns whose first group is the vCPU count. */
const countedClasses: readonly RegExp[] = [
  // Google Cloud: n2-standard-8, db-custom-4-16384
  /(?:standard|highmem|highcpu|custom)-(\d+)/,
  // Azure: Standard_D4s_v5, GP_Standard_D2ds_v4, GP_Gen5_8
  /standard_[a-z]{1,3}(\d+)/,
  /gen\d_(\d+)/,
  // DigitalOcean: s-2vcpu-4gb
  /(\d+)vcpu/,
];

/** Returns the vCPUs of a cloud machine type, such as 2 for "db.r6g.large", or null if its name doesn't give them. */
export function cpusOfInstanceClass(instanceClass: string): number | null {
  const name = instanceClass.slice(0, 100).toLowerCase();
  const counted = countedClasses.map((pattern) => pattern.exec(name)?.[1]).find((count) => count !== undefined);
  if (counted !== undefined) return Number(counted) || null;
  const [, multiple, size = ""] = /[.-](\d*)(nano|micro|small|medium|xlarge|large)\b/.exec(name) ?? [];
  return size === "" ? null : (awsSizes[size] ?? 1) * Number(multiple || 1);
}
