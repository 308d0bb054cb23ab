import { type Chapter, choice, note, sides, table } from "../page.ts";
import { balancingSelection } from "../selection/balancing-selection.ts";
import { layerSelection } from "../selection/layer-selection.ts";

export const traffic: Chapter = {
  title: "Traffic",
  pages: [
    {
      id: "load-balancer",
      title: "When to use a load balancer",
      label: "Load balancer",
      lead: "A load balancer distributes requests across servers and skips unhealthy ones.",
      keywords: "load balancer, load balancing, lb, distribute traffic, high availability",
      kinds: ["load-balancer"],
      blocks: [
        sides(
          {
            title: "Use it if",
            claims: [
              ["one server isn't enough", "primer"],
              ["you must tolerate server failures", "primer"],
              ["you want central TLS termination", "primer"],
            ],
          },
          {
            title: "Skip it if",
            claims: [
              ["you have only one server", "thumb"],
              ["traffic is under 100 req/s and brief downtime is acceptable", "thumb"],
            ],
          },
        ),
        note("A load balancer can be a single point of failure.", "Run two, or use a managed service.", "primer"),
      ],
      templates: ["load-balancer-service"],
    },
    {
      id: "balancer-layer",
      title: layerSelection.title,
      label: "Layer 4 vs. 7",
      lead: "Layer 4 forwards connections without inspecting them. Layer 7 routes each request by its content.",
      keywords: "layer 4, layer 7, l4, l7, nlb, alb, load balancer layer",
      blocks: [
        choice(layerSelection),
        note(
          "Performance rarely decides this choice.",
          "Layer 4 uses less CPU, but on modern hardware the difference is a small fraction of a request's cost.",
          "primer",
        ),
      ],
    },
    {
      id: "balancing",
      title: balancingSelection.title,
      label: "Balancing algorithms",
      lead: "Round robin is sufficient unless request costs or server sizes vary.",
      keywords:
        "balancing algorithms, round robin, least connections, sticky round robin, weighted, ip hash, least response time, load balancer policy",
      blocks: [choice(balancingSelection)],
      modelingTips:
        "For sticky round robin, enable “Sticky sessions”. A user's later requests go to the server that handled the first.",
      templates: ["slow-backend"],
    },
    {
      id: "api-gateway",
      title: "When to use an API gateway",
      label: "API gateway",
      lead: "An API gateway is a single entry point that handles routing, authentication, and rate limiting.",
      keywords:
        "api gateway, gateway, single entry point, aggregation, bff, backend for frontend, protocol translation, 401",
      kinds: ["api-gateway"],
      blocks: [
        sides(
          {
            title: "Use a gateway if",
            claims: [
              ["clients call many services", "gateways"],
              ["services duplicate authentication and rate limiting", "gateways"],
              ["one screen needs several calls", "gateways"],
              ["you translate REST to gRPC", "gateways"],
            ],
          },
          {
            title: "Skip it if",
            claims: [
              ["you have only one service", "thumb"],
              ["all callers are internal", "thumb"],
              ["traffic is minimal", "thumb"],
            ],
          },
        ),
        note(
          "Don't put business logic in the gateway.",
          "Otherwise, every service change requires a gateway change.",
          "microservices",
        ),
      ],
      modelingTips:
        "To aggregate responses, set “Forward requests to” to all targets. Model token checks with “Authentication time” or an authentication service. “Unauthorized requests” get HTTP 401 and don't count against SLOs.",
      templates: ["microservices-platform"],
    },
    {
      id: "proxies",
      title: "Forward proxy vs. reverse proxy",
      label: "Proxies",
      lead: "A forward proxy acts on behalf of clients. A reverse proxy acts on behalf of servers.",
      keywords: "proxy, forward proxy, reverse proxy, hide backend servers, corporate network, egress",
      kinds: ["reverse-proxy", "forward-proxy"],
      blocks: [
        table(
          ["Aspect", "Forward", "Reverse"],
          [
            [["Configured by", "The client or its network", "The server operator"], "http"],
            [["Hides", "Clients", "Servers"], "http"],
            [["Used for", "Filtering, logging, one egress IP", "TLS, compression, caching, static files"], "thumb"],
            [
              ["Unnecessary if", "Outbound traffic is unrestricted", "A load balancer or CDN covers these uses"],
              "thumb",
            ],
          ],
        ),
        note("A reverse proxy is useful even with one server.", "A load balancer isn't.", "primer"),
      ],
      templates: ["cache-levels"],
    },
    {
      id: "scaling",
      title: "Vertical vs. horizontal scaling",
      label: "Scaling",
      lead: "Scaling up needs no code changes but has a hardware limit. Scaling out requires stateless servers.",
      keywords: "vertical scaling, horizontal scaling, scaling, scale up, scale out, bigger machine, scalability",
      experiment: "larger",
      blocks: [
        table(
          ["Aspect", "Vertical (up)", "Horizontal (out)"],
          [
            [["Increment", "4, 8, 16, or more cores", "One instance"], "thumb"],
            [["Limit", "A few hundred cores", "Shared dependencies"], "thumb"],
            [["Failure impact", "Full outage", "Reduced capacity"], "thumb"],
            [["Best for", "Primary databases", "Services"], "thumb"],
          ],
        ),
      ],
      templates: ["auto-scaling"],
    },
    {
      id: "autoscaling",
      title: "Reactive vs. scheduled autoscaling",
      label: "Autoscaling",
      lead: "Autoscaling handles gradual growth, but a sudden spike can end before new instances are ready.",
      keywords: "autoscaling, auto scaling, scheduled scaling, pre-warming, flash sale, spike, serverless, cold start",
      kinds: ["auto-scaling-group", "serverless-function"],
      experiment: "instances",
      blocks: [
        table(
          ["Strategy", "Best for", "Caution"],
          [
            [["Reactive", "Daily traffic cycles", "Takes minutes to respond"], "thumb"],
            [["Scheduled", "Sales, events, launches", "Prewarm caches and load balancers"], "thumb"],
            [["Fixed", "Steady or low load", "Always billed for the peak"], "thumb"],
            [["Serverless", "Infrequent, short tasks", "Cold starts"], "thumb"],
          ],
        ),
        note("Autoscaling doesn't scale the database.", "Each new instance opens more database connections.", "primer"),
      ],
      modelingTips: "Add scheduled scaling to a scenario, then run it to check that instances are ready in time.",
      templates: ["late-autoscaling"],
    },
  ],
};
