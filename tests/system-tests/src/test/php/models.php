<?php

// phpcs:disable PSR1.Classes.ClassDeclaration.MultipleClasses -- the models that the example expects of a shop

declare(strict_types=1);

namespace App\Models;

use Illuminate\Database\Eloquent\Model;
use Illuminate\Database\Eloquent\Relations\HasMany;

abstract class ShopModel extends Model
{
    /** @var bool */
    public $timestamps = false;

    /** @var list<string> */
    protected $guarded = [];
}

final class Order extends ShopModel
{
    /** @var array<string, string> */
    protected $casts = ['paid_at' => 'datetime'];

    public function items(): HasMany
    {
        return $this->hasMany(OrderItem::class);
    }

    public function refunds(): HasMany
    {
        return $this->hasMany(Refund::class);
    }

    public function shipments(): HasMany
    {
        return $this->hasMany(Shipment::class);
    }
}

final class OrderItem extends ShopModel
{
}

final class Refund extends ShopModel
{
}

final class Shipment extends ShopModel
{
}
