// A Vendure shop with the example plugin. `install` creates its tables and catalog; without an argument, it places orders.
import { INestApplicationContext } from '@nestjs/common';
import {
  bootstrap, bootstrapWorker, DefaultJobQueuePlugin, DefaultLogger, LogLevel, Order, TransactionalConnection, VendureConfig,
} from '@vendure/core';
import { createCatalog } from './catalog';
import { KabarPlugin } from './kabar.plugin';
import { gateway, OrderSteps } from './orders';
import { planOf } from './plan';
import { Reports } from './reports';

const { SHOP_DATABASE, SHOP_SEED = '', SHOP_ORDERS } = process.env;

const config: VendureConfig = {
  apiOptions: { hostname: '127.0.0.1', port: 0 },
  authOptions: {},
  dbConnectionOptions: { type: 'postgres', url: SHOP_DATABASE, synchronize: true },
  paymentOptions: { paymentMethodHandlers: [gateway] },
  logger: new DefaultLogger({ level: LogLevel.Error }),
  plugins: [DefaultJobQueuePlugin, KabarPlugin],
};

async function install(): Promise<void> {
  const app = await bootstrap(config);
  await createCatalog(app);
  await payWithBrokenMapping(app);
}

/** A failed statement is the worst fault, because it aborts the transaction in PostgreSQL. */
async function payWithBrokenMapping(app: INestApplicationContext): Promise<void> {
  app.get(Reports).placedOrder = ctx => app.get(TransactionalConnection).getRepository(ctx, Order).query('select no_such_column');
  const steps = new OrderSteps(app, 'FAULT-1', planOf('', 5));
  await steps.checkOut();
  await steps.pay();
}

async function sell(): Promise<void> {
  const { app } = await bootstrapWorker(config); // starts faster than the server, and does not synchronize
  const orders = app.get(TransactionalConnection).rawConnection.getRepository(Order);
  const begun = await orders.createQueryBuilder().where("code like 'VEN-%'").getCount();
  for (let position = Math.max(begun, 1); position <= Number(SHOP_ORDERS); position++) {
    await new OrderSteps(app, `VEN-${position}`, planOf(SHOP_SEED, position)).complete();
  }
  console.log('All orders are placed');
}

// Exits directly after the last commit, like a crash, so a report that is written after a commit is always missed.
void (process.argv[2] === 'install' ? install() : sell()).then(() => process.exit());
