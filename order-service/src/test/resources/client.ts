// A shop's client, compiled against types generated from /v3/api-docs and run by ApiDescriptionIT.
import createClient from "openapi-fetch";
import type { components, paths } from "./api.js";

const kabar = createClient<paths>({ baseUrl: "BASE_URL" });
const order = { customerEmail: "ani@example.com", totalAmount: 100 };
const orderNumber = "TS/1";

const pending = (await kabar.POST("/orders", { body: order })).data!;
const paidAt: string | null = pending.paidAt;
console.log(pending.status.toLowerCase(), paidAt);

const items = [{ name: "Kopi", quantity: 2, unitAmount: 50 }];
const paid = await kabar.POST("/payments", { body: { ...order, orderNumber, items, data: { gift: true } } });
console.log(paid.response.status, paid.data!.items?.[0].name.toUpperCase());

const path = { id: paid.data!.id };
const refund = await kabar.POST("/orders/{id}/refunds", { params: { path }, body: { reference: "1", amount: 40 } });
const shipment = await kabar.POST("/shipments", { body: { orderNumber, reference: "1" } });
const found = await kabar.GET("/orders", { params: { query: { orderNumber } } });
console.log(refund.data!.refundedAmount.toFixed(), shipment.data!.carrier, found.data!.orders.length);

// @ts-expect-error orderNumber is required here
const rejected = await kabar.POST("/payments", { body: order });
console.log(rejected.error?.errors?.[0].field);

// @ts-expect-error paidAt may be null
export const year = (view: components["schemas"]["OrderView"]) => view.paidAt.slice(0, 4);
// @ts-expect-error totalAmount is required
export const incomplete: components["schemas"]["PlaceOrder"] = { customerEmail: "ani@example.com" };
