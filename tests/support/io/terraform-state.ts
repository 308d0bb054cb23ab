export type Values = Readonly<Record<string, unknown>>;

/** Returns a version 4 state. A list of attributes stands for `count`. */
export function state(resources: Readonly<Record<string, Values | readonly Values[]>>, more: Values = {}): object {
  return {
    version: 4,
    terraform_version: "1.9.0",
    resources: Object.entries(resources).map(([address, values]) => {
      const [type, name] = address.split(".");
      const instances = Array.isArray(values)
        ? values.map((attributes, index) => ({ index_key: index, attributes }))
        : [{ attributes: values, ...more }];
      return { mode: "managed", type, name, instances };
    }),
  };
}
