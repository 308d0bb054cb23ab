import { execFileSync } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { request as forward } from "node:http";
import { createServer } from "node:https";
import { tmpdir } from "node:os";
import { join } from "node:path";

export function createCertificate(hostname: string) {
  const folder = mkdtempSync(join(tmpdir(), "plimsoll-tls-"));
  try {
    const args = `req -x509 -newkey rsa:2048 -nodes -days 1 -subj /CN=${hostname} -keyout key.pem -out cert.pem`;
    execFileSync("openssl", args.split(" "), { cwd: folder, stdio: "ignore" });
    return { key: readFileSync(join(folder, "key.pem")), cert: readFileSync(join(folder, "cert.pem")) };
  } finally {
    rmSync(folder, { recursive: true });
  }
}

interface TlsProxyOptions {
  readonly hostname: string;
  readonly port: number;
  readonly targetPort: number;
  readonly rewritesHost: boolean;
}

/** Terminates TLS with a self-signed certificate and streams to a loopback port, as a tunnel does. */
export async function startTlsProxy({ hostname, port, targetPort, rewritesHost }: TlsProxyOptions) {
  const server = createServer(createCertificate(hostname), (request, response) => {
    const headers = { ...request.headers, ...(rewritesHost && { host: `localhost:${targetPort}` }) };
    const options = { host: "127.0.0.1", port: targetPort, method: request.method, path: request.url, headers };
    const upstream = forward(options, (reply) => {
      response.writeHead(reply.statusCode ?? 502, reply.headers).flushHeaders();
      reply.pipe(response);
    });
    upstream.on("error", () => response.destroy());
    response.on("close", () => upstream.destroy());
    request.pipe(upstream);
  });
  await once(server.listen(port, "127.0.0.1"), "listening");
  return { close: () => server.close().closeAllConnections() };
}
