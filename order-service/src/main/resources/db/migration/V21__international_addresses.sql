-- Outside ASCII, lower() depends on the database's locale, so orders_of_customer cannot find these addresses.
-- A search checks all of them. The predicate includes lower() because a Turkish locale maps I to a letter outside ASCII.
create index orders_with_international_address on orders (id)
	where customer_email || lower(customer_email) ~ '[^ -~]';
