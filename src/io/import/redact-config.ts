const limitName =
  /(?:^|[_.-])(?:max[a-z]*|limit|timeout|workers?|threads|processes|instances|concurrency|pool|weight|rate|burst|retries|inter|fall|listen|port|expose)(?:$|[_.-])/i;
const routingName =
  /^(?:server|upstream|(?:use_|default_)?backend|reverse_proxy|(?:proxy|fastcgi|uwsgi|grpc)_pass|address|url)$/;
const otherName = /^(?:http|events|location|global|defaults|frontend|balance|least_conn|FROM|COPY|RUN|ENV|CMD)$/;
const amount =
  /^(?:(?:weight|max_conns|max_fails|fail_timeout|rate|burst)=)?\d{1,6}(?:\.\d)?(?:[kmg]b?|ms|[shd]|r\/[sm])?,?$/i;

/**
 * Shows only the limits and routes in a line of configuration or code. Even a statement's first word can be a secret, as
 * in an NGINX map, so unknown names are hidden too.
 */
export function redactConfigLine(line: string, hidden: string, isSecretName: (name: string) => boolean): string {
  const code = line.replace(/"(?:[^"\\]|\\.)*"?|'(?:[^'\\]|\\.)*'?|#.*|(?:^\s*;|(?<!:)\/\/).*|\S*[@…]\S*/g, hidden);
  return code.replace(/[^\s;{}-](?:[^;{}]*[^\s;{}])?/g, (statement) => {
    const [, name = "", separator = "", rest = ""] = /^([a-z_.-]+)(\s*[=:]\s*|\s+|$)(.*)/i.exec(statement) ?? [];
    const isRoute = routingName.test(name);
    if (!isRoute && (!limitName.test(name) || isSecretName(name)))
      return otherName.test(name) ? name + separator + (rest && hidden) : hidden;
    const values = rest.replace(/\S+/g, (word, offset: number) => {
      const [, host, path] = /^((?:\w+:\/\/)?[\w.-]+(?::\d+)?)(\/.*)?$/.exec(word) ?? [];
      if (isRoute && host && (offset === 0 || /:\d+$/.test(host))) return host + (path ? `/${hidden}` : "");
      return amount.test(word) && !isSecretName(rest.slice(0, offset)) ? word : hidden;
    });
    return name + separator + values;
  });
}
