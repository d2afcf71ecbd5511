-- :orders paid orders of :address, each with three items, a parcel, a requested email and their three archived events.
-- The ids are those of customer-emails.sql.
create temporary view given as
select md5(:address || n)::uuid as id, md5(:address || n || 'paid')::uuid as paid,
       md5(:address || n || 'shipped')::uuid as shipped, md5(:address || n || 'invoice')::uuid as invoice,
       now() - (:orders - n) * interval '1 millisecond' as at
from generate_series(1, :orders) n;

insert into orders
    (id, version, order_number, customer_email, customer_name, total_amount, currency, status, created_at, paid_at,
     payment_event_id, items)
select id, 0, id, :address, 'Sari', 15000000, 'IDR', 'PAID', at, at, paid,
       (select json_agg(json_build_object('name', 'Gayo coffee ' || item, 'quantity', 1, 'unitAmount', 5000000))
        from generate_series(1, 3) item)
from given;

insert into shipment (event_id, order_id, reference, sequence, created_at, carrier, tracking_number)
select shipped, id, 'A', 2, at, 'JNE', shipped
from given;

insert into email_request (id, event_id, kind, key, order_id, data, order_paid, sequence, created_at)
select gen_random_uuid(), invoice, 'invoice', id, id, '{"due": "in 30 days"}', true, 3, at
from given;

insert into outbox_archive (id, position, aggregate_type, aggregate_id, event_type, payload, created_at, partition, "offset")
select event, 0, 'Order', id, 'OrderPaid', json_build_object('customerEmail', :address, 'text', repeat('x', 500)), at, 0, 0
from given, unnest(array[paid, shipped, invoice]) event;

analyze orders, shipment, email_request, outbox_archive;
